// What the applications of the story write to Consul.
import { putKeys } from "#testing/consul/consul-seed.ts";
import { type ConsulTarget, callConsul, readKey } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";

/** The folder that is missing when the demo opens. */
export const routesFolder = "payments/routes/";
/** The folder that was deleted and restored the day before. */
export const searchFolder = "search/";

/** The file that has a history, a password inside it, and a wrong value when the demo opens. */
const checkoutConfigKey = "checkout/config.yaml";

/** A deploy overwrites these keys, and a hotfix then corrects the last one. */
const shopSettings = [
  { key: "shop/cart-ttl", good: "30m", bad: "30s" },
  { key: "shop/page-size", good: "48", bad: "4" },
  { key: "shop/pool-size", good: "20", bad: "2" },
];

const providers = ["ach", "adyen", "amex", "bacs", "ideal", "klarna", "paypal", "sepa", "stripe", "visa"];
const routes = providers.flatMap((name) =>
  ["eu", "uk", "us"].map((region): [string, string] => [
    `${routesFolder}${name}-${region}`,
    `https://${name}.${region}.example.com`,
  ]),
);
const languages = ["da", "de", "en", "es", "fi", "fr", "it", "nl", "pl", "pt", "sv"];
const settings = {
  "payments/gateway/url": "https://gateway.example.com/v2",
  "payments/gateway/timeout-ms": "2500",
  "payments/gateway/currencies": '["EUR","GBP","USD"]',
  [`${searchFolder}api-key`]: seedBytes("a sample key", 16).toString("hex"),
  "shop/currency": "EUR",
  ...Object.fromEntries(shopSettings.map(({ key, good }) => [key, good])),
  ...Object.fromEntries(languages.map((name) => [`${searchFolder}indexes/${name}`, `products-${name}-v42`])),
};
const services = ["web", "api", "payments", "search"];

const write = (consul: ConsulTarget, entries: [string, string][]): Promise<void> =>
  putKeys(
    consul,
    entries.map(([key, value]) => ({ key, value: Buffer.from(value), flags: 0 })),
  );

/** Every worker overwrites its key all the time. */
const listHeartbeats = (hour: number): [string, string][] =>
  services.flatMap((service) =>
    [1, 2, 3].map((worker): [string, string] => [`heartbeats/${service}-${worker}`, `up for ${hour} h`]),
  );

export const writeHeartbeats = (consul: ConsulTarget, hour: number): Promise<void> =>
  write(consul, listHeartbeats(hour));

export const overwriteShopSettings = (consul: ConsulTarget): Promise<void> =>
  write(
    consul,
    shopSettings.map(({ key, bad }) => [key, bad]),
  );

export const writeShopHotfix = (consul: ConsulTarget): Promise<void> =>
  write(consul, [["shop/pool-size", "40"]]);

/** The first snapshot has to have these keys. Otherwise they count as new, and their deletion is only a notice. */
export const writeSettings = (consul: ConsulTarget): Promise<void> =>
  write(consul, [...routes, ...Object.entries(settings), ...listHeartbeats(0)]);

export const deleteFolder = (consul: ConsulTarget, folder: string): Promise<unknown> =>
  callConsul(consul, "DELETE", `/v1/kv/${folder}?recurse`);

/** From then on, the timeline's first page should show how background writes fold. */
const quietFromHour = 5 * 24;

/** Each build has a folder. Most hours have one or two, and about one a day has very many. */
function generateBuilds(datacenter: string, hour: number): [string, string][] {
  const [dice = 0] = seedBytes(`${datacenter} ${hour}`, 1);
  return Array.from({ length: dice > 246 && hour < quietFromHour ? 40 : 1 + (dice % 2) }, (_, at) => {
    const key = `builds/${1_000 + hour}.${at}/release`;
    const signature = seedBytes(`${datacenter} ${key}`, 192).toString("base64");
    return [key, JSON.stringify({ replicas: 2 + (at % 4), signature })];
  });
}

/** The team tunes this file every day, so that its key has a history. */
const buildCheckoutConfig = (day: number): string => `release: 4.${6 + day}.0
replicas: ${day < 3 ? 4 : 6}
gateway:
  url: https://gateway.example.com/v2
  timeout_ms: ${2_500 - 250 * day}
  retries: 3
database:
  host: db.example.com
  username: checkout
  password: ${seedBytes("a sample password", 12).toString("base64url")}
features:
  saved_cards: true
  express_checkout: ${day >= 5}
`;

/** Changes one line of the file, as a deploy does that takes milliseconds for seconds. */
export async function overwriteTimeout(consul: ConsulTarget): Promise<void> {
  const config = (await readKey(consul, checkoutConfigKey)) ?? "";
  await write(consul, [[checkoutConfigKey, config.replace(/timeout_ms: \d+/, "timeout_ms: 2")]]);
}

/** Writes what has happened in some hours of the week, so a datacenter grows alike with any number of snapshots. */
export function writeActivity(
  consul: ConsulTarget,
  datacenter: string,
  hours: readonly number[],
): Promise<void> {
  const builds = hours.flatMap((hour) => generateBuilds(datacenter, hour));
  const hour = hours.at(-1) ?? 0;
  return write(consul, [
    ...builds,
    ...listHeartbeats(hour),
    ["jobs/reports/last-run", String(hour)],
    [checkoutConfigKey, buildCheckoutConfig(Math.floor(hour / 24))],
  ]);
}
