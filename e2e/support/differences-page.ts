import type { Page } from "@playwright/test";

/** The parts of the list of differences, on its own page or in a snapshot's tab. */
export function findDifferences(page: Page) {
  const tree = page.getByRole("tree", { name: "Keys and records" });
  const lines = tree.getByRole("treeitem");
  return {
    tree,
    lines,
    /** A section, folder or row, by a part of its name, such as `shop/port, Changed`. */
    line: (name: string | RegExp) => tree.getByRole("treeitem", { name }),
    checkbox: (name: string | RegExp) => tree.getByRole("checkbox", { name, exact: true }),
    /** The names of the rendered lines, in their order. */
    readLines: () => lines.evaluateAll((elements) => elements.map(({ ariaLabel }) => ariaLabel)),
    search: page.getByRole("searchbox", { name: "Find a key, folder or record" }),
    value: page.getByRole("region", { name: "Value", exact: true }),
  };
}
