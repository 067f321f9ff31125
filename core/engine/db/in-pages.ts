/** Turns a condition into the arguments of `findMany` for the next page. */
type Page = <const Where>(where: Where) => {
  where: { AND: [Where, { id: { gt: string } }] };
  orderBy: { id: "asc" };
  take: number;
};

/** Reads rows by their IDs, a page at a time, so that memory doesn't grow with a table. Rows can change in between. */
export async function* readInPages<Row extends { id: string }>(
  readPage: (page: Page) => Promise<Row[]>,
  rowsAtOnce = 500,
): AsyncGenerator<Row[]> {
  for (let after: string | undefined = ""; after !== undefined;) {
    const id: { gt: string } = { gt: after };
    const rows: Row[] = await readPage((where) => ({
      where: { AND: [where, { id }] },
      orderBy: { id: "asc" },
      take: rowsAtOnce,
    }));
    if (rows.length > 0) yield rows;
    after = rows[rowsAtOnce - 1]?.id;
  }
}
