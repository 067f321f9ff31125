import * as fc from "fast-check";
import { expect, it } from "vitest";
import { shortenNames } from "./shorten-names.ts";

const shorten = (texts: readonly string[], columns: number) =>
  shortenNames(texts.map((text) => ({ text, columns })));

it("keeps a name that fits, however long its neighbours are", () => {
  expect(shorten(["Timeout", "core-common-config-bootstrapper/Timeout"], 20)[0]).toBe("Timeout");
});

it("keeps the folder in which deep keys differ, and their last part", () => {
  const texts = [
    "core-command",
    "core-data",
    "core-metadata",
    "support-notifications",
    "support-scheduler",
  ].map((service) => `core-common-config-bootstrapper/app-services/Clients/${service}/Host`);
  expect(
    shorten([...texts, "core-common-config-bootstrapper/all-services/Service/RequestTimeout"], 30),
  ).toMatchInlineSnapshot(`
    [
      "…/app-servi…/core-command/Host",
      "…/app-services…/core-data/Host",
      "…/app-serv…/core-metadata/Host",
      "…/app-…/support-notifica…/Host",
      "…/app-…/support-scheduler/Host",
      "…/all-services…/RequestTimeout",
    ]
  `);
});

it("keeps both ends of paths that differ there", () => {
  const texts = ["checkout-api", "checkout-web", "mail"].flatMap((service) =>
    ["servers/0/url", "servers/1/url", "passHostHeader"].map((end) => `${service}/loadbalancer/${end}`),
  );
  expect(shorten(texts, 30)).toMatchInlineSnapshot(`
    [
      "checkout-api/lo…/servers/0/url",
      "checkout-api/lo…/servers/1/url",
      "checkout-api/l…/passHostHeader",
      "checkout-web/lo…/servers/0/url",
      "checkout-web/lo…/servers/1/url",
      "checkout-web/l…/passHostHeader",
      "mail/loadbalanc…/servers/0/url",
      "mail/loadbalanc…/servers/1/url",
      "mail/loadbalan…/passHostHeader",
    ]
  `);
});

it("a name never needs more columns than it has, and is never cut inside a letter", async () => {
  const name = fc.string({
    unit: fc.constantFrom("a", "b", "/", "-", "ö", "界", "😀"),
    minLength: 1,
    maxLength: 80,
    size: "max",
  });
  await fc.assert(
    fc.property(fc.array(name), fc.integer({ min: 14, max: 40 }), (texts, columns) => {
      for (const text of shorten(texts, columns)) {
        expect([...text.replace(/[界😀]/gu, "xx")].length).toBeLessThanOrEqual(columns);
        expect(text).not.toMatch(/\p{Cs}/u);
      }
    }),
  );
});
