/** Gives each operation its key as its name. */
export function named<All extends Record<string, object>>(all: All) {
  const entries = Object.entries(all).map(([name, one]) => [name, { ...one, name }]);
  return Object.fromEntries(entries) as { [Name in keyof All]: All[Name] & { name: Name } };
}
