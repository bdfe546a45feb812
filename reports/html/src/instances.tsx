/** The instances of a program side by side: what each was last sent, and what it printed. */
export function Instances({ table }: { table: string }) {
  const columns: { name: string; events: [string, string][] }[] = [];
  for (const line of table.split("\n")) {
    const [, name = line, time, event] = /^(.*?) {2,}(\d+\.\d+ s) {2}(.*)$/.exec(line) ?? [];
    if (name) columns.push({ name, events: [] });
    if (time) columns[columns.length - 1].events.push([time, event]);
  }
  return (
    <div class="instances">
      {columns.map(({ name, events }) => (
        <div key={name}>
          <b>{name}</b>
          {events.map(([time, event]) => (
            <div key={event}>
              <small>{time}</small> {event}
            </div>
          ))}
        </div>
      ))}
    </div>
  );
}
