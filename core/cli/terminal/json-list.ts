/**
 * Streams the JSON object `{ ...head, [name]: [items], ...tail }` with one item per line, because the list
 * can be too long for memory.
 */
export function createJsonList(
  write: (text: string) => Promise<void> | undefined,
  head: object,
  name: string,
) {
  let isFirst = true;
  const opening = `${JSON.stringify(head).slice(0, -1)}${Object.keys(head).length > 0 ? "," : ""}${JSON.stringify(name)}:[`;
  const takeSeparator = () => {
    const text = isFirst ? `${opening}\n` : ",\n";
    isFirst = false;
    return text;
  };
  return {
    add: (item: unknown) => write(takeSeparator() + JSON.stringify(item)),
    /** @param tail more fields, after the list */
    end: (tail: object) =>
      write(`${isFirst ? opening : "\n"}]${JSON.stringify({ "": 0, ...tail }).slice(5)}\n`),
  };
}
