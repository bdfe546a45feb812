// Runs a child process every second, and exits on SIGTERM.
const { execFile } = require("child_process");
const begin = Date.now();
const report = (text) => console.log(`${Math.round((Date.now() - begin) / 1000)} ${text}`);
const timer = setInterval(() => execFile("date", ["+%s"], (error, output) => report(output.trim())), 1000);
process.on("SIGTERM", () => {
	report("stops");
	clearInterval(timer);
});
