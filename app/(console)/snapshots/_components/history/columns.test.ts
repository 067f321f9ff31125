import { expect, it } from "vitest";
import { columns, visibleColumns } from "./columns.ts";

const keysAt = (width: number) => visibleColumns({}, width).map(({ key }) => key);

it("the narrowest history has the leader and the last contact", () => {
  expect(keysAt(1)).toEqual(expect.arrayContaining(["leader", "lastContact"]));
});

it("the growth is the first column to be hidden", () => {
  const shown = keysAt(Math.max(...columns.map(({ from }) => from)) - 1);
  expect(columns.filter(({ key }) => !shown.includes(key))).toMatchObject([{ label: "Growth" }]);
});
