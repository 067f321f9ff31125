// TypeScript accepts every name of a CSS module, so a renamed class would lose its styles without an error.

/** The classes in the selectors of a style sheet. */
export function parseClasses(css: string): Set<string> {
  const plain = css.replace(/\/\*.*?\*\/|"[^"]*"|:global\([^)]*\)/gs, "");
  const selectors = (plain.match(/[^{};]+(?=\{)/g) ?? []).join(" ");
  return new Set(selectors.match(/(?<=\.)[a-zA-Z_][\w-]*/g));
}

/**
 * Finds the classes that a file uses, but that neither its CSS modules nor the global styles define. It doesn't see
 * computed names, such as `css[look]`, or global names outside of a `className`.
 */
export function findMissingClasses(
  source: string,
  readModuleClasses: (specifier: string) => Set<string>,
  globalClasses: Set<string>,
): string[] {
  const code = source.replace(/^import [^;]*;|^\s*(?:\/\/|\/?\*).*/gm, "");
  const imports = [...source.matchAll(/^import (\w+) from "(.+\.module\.css)"/gm)];
  const ofModules = imports.flatMap(([, name, specifier = ""]) => {
    const defined = readModuleClasses(specifier);
    const uses = [...code.matchAll(new RegExp(`(?<![\\w./-])${name}\\.(\\w+)`, "g"))];
    return uses.filter(([, used = ""]) => !defined.has(used)).map(([use]) => use);
  });
  return [...new Set([...ofModules, ...listGlobalNames(code).filter((name) => !globalClasses.has(name))])];
}

const classValue = /\b(?:className|columnClass)(?:=|: )("[^"]*"|`[^`]*`|\{(?:[^{}]|\{[^{}]*\})*\})/g;

/**
 */
function listGlobalNames(code: string): string[] {
  return [...code.matchAll(classValue)].flatMap(([, value = ""]) => {
    const strings = value.replace(/[=!]== "[^"]*"/g, "").match(/"[^"]*"/g) ?? [];
    const templates = value.replace(/\$\{[^}]*\}/g, "$").match(/`[^`]*`/g) ?? [];
    const words = [...strings, ...templates].flatMap((text) => text.slice(1, -1).split(/\s+/));
    return words.filter((word) => /^[\w-]+$/.test(word));
  });
}
