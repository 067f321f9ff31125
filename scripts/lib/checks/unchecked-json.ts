/** What can stand before `JSON.parse`: a schema, a conversion, or a declaration as `unknown`. */
const checks = /(\.parse\(|\.safeParse\(|parseConsulResponse\(\s*\w+,|String\(|: unknown =[^;]*)\s*$/;

/**
 * Finds the calls of `JSON.parse` whose result gets a type without a check. It returns `any`, so that needs no `as`.
 * @returns their line numbers
 */
export function findUncheckedJson(source: string): number[] {
  return [...source.matchAll(/JSON\.parse\(.*/g)].flatMap(({ 0: call, index }) => {
    const before = source.slice(0, index);
    const near = before.slice(-200);
    const variable = /^ *(\w+) = $/m.exec(near)?.[1];
    const isUnknown = call.endsWith(") as unknown;") || before.includes(`let ${variable}: unknown`);
    const isUnused = /[{;]\s*$/.test(near);
    return checks.test(near) || isUnknown || isUnused ? [] : [before.split("\n").length];
  });
}
