/** The order of all names: `dc2` comes before `dc10`. The language is fixed, so that the server and the browser agree. */
export const compareNames: (a: string, b: string) => number = new Intl.Collator("en", { numeric: true })
  .compare;

/** For rows from a database, whose own order has `site-10` before `site-2`. */
export const sortByName = <Row extends { name: string }>(rows: readonly Row[]): Row[] =>
  rows.toSorted((a, b) => compareNames(a.name, b.name));

type Named = { clusterName: string; datacenter: string | null };

/** The order of datacenters, which is that of their labels. */
export const compareDatacenters = (a: Named, b: Named): number =>
  compareNames(a.clusterName, b.clusterName) || compareNames(a.datacenter ?? "", b.datacenter ?? "");
