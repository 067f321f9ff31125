/** The order of all names: `dc2` comes before `dc10`. The language is fixed, so that the server and the browser agree. */
export const compareNames: (a: string, b: string) => number = new Intl.Collator("en", { numeric: true })
  .compare;
