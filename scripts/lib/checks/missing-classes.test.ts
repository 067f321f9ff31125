import { expect, it } from "vitest";
import { findMissingClasses, parseClasses } from "./missing-classes.ts";

it("only selectors define classes", () => {
  const css = "/* .old { */ @media (width > 7.5px) { .a.b:not(:global(.link)) > .c { mask: url(d.svg); } }";
  expect([...parseClasses(css)]).toEqual(["a", "b", "c"]);
});

it.each([
  ["<p className={css.there} />", []],
  ["const look = css.gone;", ["css.gone"]],
  ['<p className="row rwo" />', ["rwo"]],
  ['const column = { className: "gone" };', ["gone"]],
  ['<p className={tone === "bad" ? "red" : "row"} />', ["red"]],
  [`<p className={\`\${css.there} c-\${tone} gone\`} />`, ["gone"]],
  ["// css.gone", []],
])("in %s, the undefined classes are %j", (line, missing) => {
  const source = `import css from "./a.module.css";\n${line}`;
  expect(findMissingClasses(source, () => new Set(["there"]), new Set(["row"]))).toEqual(missing);
});
