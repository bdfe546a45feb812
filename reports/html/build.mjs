// Builds dist/report.html: one file, with scripts and styles inline, and a placeholder for the data.
// dist/licenses.txt gets the licences of the packages that it contains.
import { build } from "esbuild";
import { mkdir, readFile, writeFile } from "node:fs/promises";

const packages = new Set();
const bundle = async (entry) => {
  const done = await build({
    entryPoints: [entry],
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    format: "iife",
    target: "es2022",
    charset: "utf8",
    legalComments: "inline",
    define: { "process.env.NODE_ENV": '"production"', global: "globalThis" },
    jsx: "automatic",
    jsxImportSource: "preact",
    alias: { react: "preact/compat", "react-dom": "preact/compat" },
  });
  for (const path of Object.keys(done.metafile.inputs)) {
    const name = path.match(/.*node_modules\/((?:@[^/]+\/)?[^/]+)/)?.[1];
    if (name) packages.add(name);
  }
  return done.outputFiles[0].text.trim();
};

const script = (await bundle("src/main.tsx")).replaceAll("</script", "<\\/script");
const style = await bundle("src/style.css");
const template = await readFile("src/template.html", "utf8");
await mkdir("dist", { recursive: true });
const licenses = await Promise.all([...packages].sort().map(async (name) => [name, await readFile(`node_modules/${name}/LICENSE`, "utf8")]));
const credits = licenses.map(([name, text]) => `/*! ${name}: ${text.match(/MIT Licen[sc]e/i)[0]}, ${text.match(/^Copyright.*/m)[0].trim()} */\n`);
await writeFile("dist/licenses.txt", licenses.map(([name, text]) => `==== ${name}\n\n${text.trim()}\n`).join("\n"));
await writeFile(
  "dist/report.html",
  template.replace("/*style*/", () => style).replace("/*script*/", () => credits.join("") + script),
);
