import { describe, expect, it } from "vitest";
import { createTimeZoneConverter } from "#core/kernel/time/time-zone.ts";
import { buildLinePath, computeTimeTicks, createLinearScale, findNearestMark } from "./chart-math.ts";

const hour = 3_600_000;
const berlin = createTimeZoneConverter("Europe/Berlin");

describe("scales", () => {
  it("map a domain onto pixels, and a domain without width onto the middle", () => {
    expect(createLinearScale([0, 10], [0, 100])(5)).toBe(50);
    expect(createLinearScale([7, 7], [0, 100])(7)).toBe(50);
  });
  it("turn points into a path with a tenth of a pixel", () => {
    const plain = (value: number) => value;
    expect(
      buildLinePath(
        [
          { atMs: 1, value: 2 },
          { atMs: 3.14, value: 4 },
        ],
        plain,
        plain,
      ),
    ).toBe("M1.0 2.0L3.1 4.0");
  });
});

describe("ticks", () => {
  it("are at the zone's midnights for two weeks, and at full hours for one day", () => {
    const day = 24 * hour;
    const weeks = computeTimeTicks(0.5 * day, 14.5 * day, 5, berlin);
    expect(weeks.at.every((at) => (at + hour) % day === 0)).toBe(true);
    expect(weeks.at.length).toBeLessThanOrEqual(5);
    expect(computeTimeTicks(0, day, 6, berlin).stepMs).toBe(4 * hour);
  });
});

it("the nearest mark is a peak that the pointer is close to, and otherwise the mark below the pointer", () => {
  const marks = [
    { x: 0, y: 0 },
    { x: 2, y: 100 },
    { x: 40, y: 100 },
  ];
  expect(findNearestMark(marks, { x: 2, y: 5 })).toBe(marks[0]);
  expect(findNearestMark(marks, { x: 38, y: 5 })).toBe(marks[2]);
});
