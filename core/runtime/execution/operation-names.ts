/** Gives each operation its key as its name. */
export function assignOperationNames<All extends Record<string, object>>(operations: All) {
  const entries = Object.entries(operations).map(([name, operation]) => [name, { ...operation, name }]);
  return Object.fromEntries(entries) as { [Name in keyof All]: All[Name] & { name: Name } };
}
