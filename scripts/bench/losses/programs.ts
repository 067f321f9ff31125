// What programs with big keys delete without any accident. The rates are estimates.
import { type Cluster, createLifetime, day, type Life, type Lifetime, listNumbersBelow } from "./cluster.ts";

/** Things that arrive at random, and stay for some days. Those that left before the first snapshot don't matter. */
const generateArrivals = (
  { repeatRoughlyEvery, pickBetween }: Cluster,
  hoursApart: number,
  leastDays: number,
  mostDays: number,
) =>
  repeatRoughlyEvery(hoursApart)
    .map((hour) => createLifetime(hour, pickBetween(leastDays * day, mostDays * day)))
    .filter(({ deletedAt }) => deletedAt > 0);

/** Each write adds a version, and deletes the oldest beyond those that are kept. */
const generateVersions = (writeHours: readonly number[], keptCount: number): Lifetime[] =>
  writeHours
    .map((createdAt, at) => ({ createdAt, deletedAt: writeHours[at + keptCount] ?? Infinity }))
    .filter(({ deletedAt }) => deletedAt > 0);

const extendToMidnight = ({ createdAt, deletedAt }: Required<Lifetime>): Lifetime => ({
  createdAt,
  deletedAt: Math.ceil(deletedAt / day) * day,
});

const programs = {
  "Vault's logins"({ repeatEvery, pickBetween, addKey }) {
    for (const hour of repeatEvery(2)) {
      const lifetime = createLifetime(hour, pickBetween(1, 4) === 1 ? 32 * day : pickBetween(1, day));
      if (lifetime.deletedAt <= 0) continue;
      addKey(`vault/sys/token/id/${hour}`, 900, lifetime);
      addKey(`vault/sys/token/accessor/${hour}`, 170, lifetime);
      addKey(`vault/sys/expire/id/auth/${hour}`, 1_500, lifetime);
      addKey(`vault/sys/expire/id/database/${hour}`, 1_000, lifetime);
    }
  },
  "Vault's versions"({ repeatRoughlyEvery, pickBetween, addKey }) {
    for (const secret of listNumbersBelow(20))
      for (const lifetime of generateVersions(repeatRoughlyEvery(pickBetween(7, 35) * day), 10))
        addKey(
          `vault/logical/kv/versions/${secret}/${lifetime.createdAt}`,
          secret < 5 ? 3_500 : 200,
          lifetime,
        );
  },
  certificates(cluster) {
    for (const lifetime of generateArrivals(cluster, 7 * day, 104, 600).map(extendToMidnight))
      for (const [file, bytes] of Object.entries({ crt: 4_800, key: 420, json: 350 }))
        cluster.addKey(`caddy/certificates/site${lifetime.createdAt}/${file}`, bytes, lifetime);
  },
  "host facts"(cluster) {
    for (const lifetime of generateArrivals(cluster, 5 * day, 30, 600))
      cluster.addKey(`hosts/host${lifetime.createdAt}/facts`, 2_000, lifetime);
  },
  "Spring previews"({ generatePreviews, addKey }) {
    for (const number of listNumbersBelow(8)) addKey(`config/spring-app-${number}/data`, 2_000);
    for (const lifetime of generatePreviews())
      addKey(`config/web,pr${lifetime.createdAt}/data`, 2_000, lifetime);
  },
  "Terraform previews"({ generatePreviews, addKey }) {
    for (const number of listNumbersBelow(8)) addKey(`terraform/app-${number}`, 50_000);
    for (const lifetime of generatePreviews())
      addKey(`terraform/web-env:pr${lifetime.createdAt}`, 20_000, lifetime);
  },
  "Terraform chunks"({ repeatRoughlyEvery, pickBetween, addKey }) {
    for (const daysApart of [2, 14]) {
      const state = `terraform/large-${daysApart}`;
      addKey(state, 250);
      for (const [run, lifetime] of generateVersions(repeatRoughlyEvery(daysApart * day), 1).entries())
        for (const chunk of listNumbersBelow(pickBetween(1, 10) === 1 ? 3 : 2))
          addKey(`${state}/tfstate.${String(run).padStart(32, "0")}/${chunk}`, 400_000, lifetime);
    }
  },
} satisfies Record<string, Life>;

export const programLives = {
  ...programs,
  programs(cluster) {
    for (const life of Object.values(programs)) life(cluster);
  },
  "teams' states"(cluster) {
    for (const team of listNumbersBelow(20)) {
      cluster.addKeys(`teams/t${team}/`, 3);
      for (const lifetime of generateArrivals(cluster, 30 * day, 10, 300).map(extendToMidnight))
        cluster.addKey(`teams/t${team}/state${lifetime.createdAt}`, 20_000, lifetime);
    }
  },
} satisfies Record<string, Life>;
