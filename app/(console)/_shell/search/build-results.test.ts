import { describe, expect, it, vi } from "vitest";
import { createTimeFormatters, type Times } from "#app/_ui/text/times.ts";
import type { FoundKey } from "#core/inspect/changes/contract.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { buildSearchResults, parseSearchedDay } from "./build-results.ts";

type Sources = Partial<Parameters<typeof buildSearchResults>[2]>;
const actions = { setScheme: vi.fn(), openTakeDialog: vi.fn(), signOut: vi.fn() };
const search = (typed: string, datacenters: DatacenterHealth[], sources: Sources = {}, times?: Times) =>
  buildSearchResults(typed, datacenters, { may: () => true, actions, ...sources }, times);

const dc = (datacenter: string) =>
  ({ clusterId: "c-1", clusterName: "prod", datacenter }) as DatacenterHealth;
const folder: FoundKey = {
  clusterId: "c-1",
  datacenter: "dc1",
  keyId: "a",
  text: "payments/gateway/",
  isUtf8: true,
  isFolder: true,
  missing: null,
  isMissingWhole: true,
};
const last = { snapshotId: "s-1", takenAt: "2026-07-23T18:55:00Z", raftIndex: 1 };
const now = Date.parse("2026-07-23T20:00:00Z");
const searchLabels = (typed: string) => search(typed, [dc("dc1"), dc("eu-west")]).map(({ label }) => label);

describe("search results", () => {
  it("are empty for blank input, and have one link for an ID", () => {
    expect(search("  ", [dc("dc1")])).toEqual([]);
    expect(search("s-7f3k2m9qabcd", [dc("dc1")])).toMatchObject([{ href: "/snapshots/s-7f3k2m9qabcd" }]);
    expect(search("req-8f20c4", [])).toMatchObject([{ href: "/audit?q=req-8f20c4" }]);
  });
  it("finds what was pasted with invisible characters, or capitalized by a phone", () => {
    expect(search("S-7f3k2m9qabcd\u200b", [])).toMatchObject([{ href: "/snapshots/s-7f3k2m9qabcd" }]);
    expect(searchLabels("\u200eEu-West")[0]).toBe("eu-west");
    expect(searchLabels("eu-west\u00a0payments/")[0]).toBe("History of payments/ in eu-west");
  });
  it("starts with the history of a key if the text looks like one", () => {
    const sections = [{ href: "/manual/api#keys", heading: "Keys", page: "The JSON API" }];
    expect(search("payments/", [dc("dc1")], { sections })[0]?.label).toBe("History of payments/ in dc1");
    expect(search("a b/", [dc("dc1")])[0]?.href).toBe("/datacenters/c-1/dc1?key=a+b%2F");
  });
  it("starts with a key, including removed ones", () => {
    const lost = { ...folder, missing: { keys: 8, of: 24, last } };
    expect(
      search("gateway", [dc("dc1")], { keys: [lost], snapshots: [] }, createTimeFormatters("UTC", now))[0],
    ).toMatchObject({
      label: "payments/gateway/ in dc1",
      hint: "8 of 24 keys are gone, last seen 18:55 UTC",
      href: "/datacenters/c-1/dc1?key=payments%2Fgateway%2F",
    });
    const key = { ...folder, isFolder: false, missing: { keys: 1, of: 1, last } };
    expect(
      search("gateway", [dc("dc1")], { keys: [key], snapshots: [] }, createTimeFormatters("UTC", now))[0]
        ?.hint,
    ).toBe("gone, last seen 18:55 UTC");
    expect(
      search("gateway/", [dc("dc1")], { keys: [folder], snapshots: [] }, createTimeFormatters("UTC", now))[0]
        ?.hint,
    ).toBe("folder");
  });
  it.each([
    [null, "not fully checked for deletions"],
    [{ keys: 8, of: 24, last }, "at least 8 of 24 keys are gone, last seen 18:55 UTC"],
  ])("says if a folder may have lost more than %j", (missing, hint) => {
    const keys = [{ ...folder, missing, isMissingWhole: false }];
    expect(search("gateway", [], { keys, snapshots: [] }, createTimeFormatters("UTC", now))[0]?.hint).toBe(
      hint,
    );
  });
  it("have one result for each key", () => {
    const listLabels = (typed: string, ...texts: string[]): string[] => {
      const keys = texts.map((text, index) => ({ ...folder, text, keyId: `k-${index}` }));
      return search(typed, [dc("dc1")], { keys }).map(({ label }) => label);
    };
    expect(listLabels("web/flags", "web/flags", "web/flags.old")).toEqual([
      "web/flags in dc1",
      "web/flags.old in dc1",
    ]);
    expect(listLabels("dc1 web/flags", "web/flags/")).toEqual(["web/flags/ in dc1"]);
    expect(listLabels("b/fla", "web/flags", "web/flags")).toEqual(["web/flags in dc1"]);
    // A prefix of several keys and a pattern have histories of their own.
    expect(listLabels("web/f", "web/flags", "web/fonts")).toContain("History of web/f in dc1");
    expect(listLabels("web/*", "web/flags")).toContain("History of web/* in dc1");
    expect(listLabels("shop/", "web/flags")).toContain("History of shop/ in dc1");
  });
  it("link to any datacenter of a fleet, and to a key search in it", () => {
    const fleet = ["site-30", "site-31", "site-32", "site-33", "site-34", "site-3"].map(dc);
    const hrefs = (typed: string) => search(typed, fleet).map(({ href }) => href);
    expect(hrefs("SITE-3")[0]).toBe("/datacenters/c-1/site-3");
    expect(hrefs("prod 34")[0]).toBe("/datacenters/c-1/site-34");
    expect(hrefs("site")).toContain("/?filter=site");
    expect(hrefs("prod/")[0]).toBe("/?key=prod%2F");
    expect(hrefs("Site-34  a b/")[0]).toBe("/datacenters/c-1/site-34?key=a+b%2F");
  });
  it("includes pages, datacenters and their snapshots by name", () => {
    expect(searchLabels("eu")).toEqual(["eu-west", "Take snapshot of eu-west…", "History of eu in…"]);
    const snapshots = [{ id: "s-1", label: "dc1, 18:55 · before CHG-1", hint: "snapshot" }];
    expect(search("chg-1", [dc("dc1")], { snapshots }).map(({ label }) => label)).toEqual([
      "dc1, 18:55 · before CHG-1",
      "All snapshots matching chg-1",
      "History of chg-1 in dc1",
    ]);
    expect(searchLabels("audit")[0]).toBe("Audit log");
    expect(searchLabels("take")).toContain("Take snapshot of dc1…");
  });
});

describe("what people type", () => {
  const fleet = [dc("dc1"), dc("staging")];
  const sections = [
    { href: "/manual/destinations#object-lock", heading: "Object Lock", page: "Destinations" },
  ];
  const labels = (typed: string, sources: Sources = {}) =>
    search(typed, fleet, { usernames: ["José"], sections, ...sources }).map(({ label }) => label);

  it.each([
    ["take staging", "Take snapshot of staging…"],
    ["Take a  snapshot of\u00a0STAG ", "Take snapshot of staging…"],
    ["back up staging", "Take snapshot of staging…"],
    ["take snapshot", "Take snapshot of dc1…"],
    ["take a snapshot", "Take snapshot of dc1…"],
    ["take sn", "Take snapshot of dc1…"],
    ["restore staging", "staging"],
    ["add a user", "Users"],
    ["retention", "Retention"],
    ["dark", "Dark theme"],
    ["dark mode", "Dark theme"],
    ["jose", "José"],
    ["password", "Your account"],
    ["sign in", "Sign-in policy"],
    ["sign", "Sign-in policy"],
    ["Sign out", "Sign out"],
    ["logout", "Sign out"],
    ["lock object", "Object Lock · Destinations"],
  ])("%s finds %s first", (typed, label) => expect(labels(typed)[0]).toBe(label));

  it("settings finds the pages that have them", () => {
    expect(labels("settings").slice(0, 4)).toEqual(["Destinations", "Clusters", "Access", "Your account"]);
  });

  it.each(["out", "log", "s", "action"])("%s doesn't sign out", (typed) => {
    expect(labels(typed)).not.toContain("Sign out");
  });

  it("a key comes before a part of a theme's name", () => {
    expect(labels("dar", { keys: [folder] }).slice(0, 2)).toEqual(["payments/gateway/ in dc1", "Dark theme"]);
  });

  it.each([
    ["take staging", "Take snapshot of staging…"],
    ["audit", "Audit log"],
    ["users", "Users"],
    ["req-8f20c4", "req-8f20c4"],
  ])("%s finds %s only with the role for it", (typed, label) => {
    expect(labels(typed)).toContain(label);
    expect(labels(typed, { may: (_, scope) => scope?.datacenter === "dc1" })).not.toContain(label);
  });
});

it.each([
  ["5 Jan", "2027-01-05"],
  ["2027-01-05", "2027-01-05"],
  ["sun", null],
  ["dc1", null],
  ["4711", null],
])("%j searches the snapshots of the day %s", (words, day) => {
  const range = parseSearchedDay(words, createTimeFormatters("UTC", Date.parse("2027-01-09")));
  expect(range?.fromMs ?? null).toBe(day && Date.parse(day));
});
