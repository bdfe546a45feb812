import { useRef, useState } from "preact/hooks";

/** A command with a copy button. */
export function Command({ text }: { text: string }) {
  const [label, setLabel] = useState("copy");
  const code = useRef<HTMLElement>(null);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setLabel("copied");
    } catch {
      getSelection()!.selectAllChildren(code.current!);
      setLabel("selected: press Ctrl+C");
    }
  };
  return (
    <p class="command">
      <code ref={code} title={text}>
        {text}
      </code>
      <button onClick={copy} aria-label={`copy: ${text}`}>
        {label}
      </button>
    </p>
  );
}
