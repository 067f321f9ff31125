// What clusters delete without any accident.
import {
  createLifetime,
  day,
  isWorkTime,
  type Life,
  type Lifetime,
  lastHour,
  listNumbersBelow,
  month,
} from "./cluster.ts";
import { programLives } from "./programs.ts";

const createLifetimeUntil = (deletedAt: number, hours: number): Lifetime =>
  createLifetime(deletedAt - hours, hours);

const common = {
  previews({ generatePreviews, addApplication }) {
    for (const lifetime of generatePreviews()) addApplication(`preview${lifetime.createdAt}`, lifetime);
  },
  releases({ repeatEvery, addKeys }) {
    for (const hour of repeatEvery(3.5 * day))
      addKeys(`releases/${hour}/`, 30, createLifetime(hour, 7 * day));
  },
  "blue/green"({ repeatEvery, pickBetween, addKeys }) {
    for (const hour of repeatEvery(2 * day)) {
      addKeys("shop/blue/", 40, createLifetime(hour, day + pickBetween(0, 2)));
      addKeys("shop/green/", 40, createLifetime(hour + day, day + pickBetween(0, 2)));
    }
  },
  leases({ repeatEvery, pickBetween, addKeys }) {
    for (const hour of repeatEvery(1)) {
      const isBurst = pickBetween(1, 200) === 1;
      addKeys(
        `vault/sys/expire/${hour}-`,
        isBurst ? pickBetween(30, 300) : pickBetween(0, 3),
        createLifetime(hour, 32 * day),
      );
    }
  },
  "dated folders"({ repeatEvery, pickBetween, addKeys }) {
    for (const hour of repeatEvery(day))
      addKeys(`reports/${hour}/`, pickBetween(10, 25), createLifetime(hour, 3 * month + 3));
  },
  "monthly purge"({ repeatEvery, addKeys }) {
    for (const hour of repeatEvery(month))
      for (const date of listNumbersBelow(30))
        addKeys(`audit/${hour}-${date}-`, 5, { createdAt: hour + date * day, deletedAt: hour + 2 * month });
  },
  queue({ repeatEvery, pickBetween, addKeys }) {
    for (const hour of repeatEvery(1))
      addKeys(
        `queue/jobs/${hour}-`,
        pickBetween(0, isWorkTime(hour) ? 15 : 2),
        createLifetime(hour, pickBetween(1, 3)),
      );
  },
  Patroni({ repeatEvery, addKeys }) {
    addKeys("service/pg/", 5);
    for (const hour of repeatEvery(20 * day))
      addKeys(`service/pg/members/${hour}-`, 3, createLifetime(hour, 20 * day));
  },
  flags({ repeatEvery, pickBetween, addKeys }) {
    addKeys("config/flags/", 60);
    for (const hour of repeatEvery(3 * day))
      addKeys(
        `config/flags/${hour}-`,
        pickBetween(1, 4),
        createLifetimeUntil(hour, pickBetween(20, 400) * day),
      );
  },
  "token rotation"({ repeatEvery, records }) {
    for (const hour of repeatEvery(month))
      for (const number of listNumbersBelow(12))
        records.push({ kind: "acl-token", name: `rotated-${number}`, ...createLifetime(hour, month + day) });
  },
  "service retired"({ repeatEvery, pickOldLifetime, addApplication }) {
    for (const hour of repeatEvery(month))
      addApplication(`retired${hour}`, { ...pickOldLifetime(), deletedAt: hour });
  },
} satisfies Record<string, Life>;

const rewriteNightly: Life = ({ records }) => {
  for (const record of records) record.isRewrittenNightly = record.name.startsWith("config/");
};

const retireApplications: Life = ({ pickOldLifetime, addApplication }) => {
  for (const date of [5, 11, 17, 105, 111, 117])
    addApplication(`old${date}`, { ...pickOldLifetime(), deletedAt: date * day });
};

export const lives = {
  ...common,
  together(cluster) {
    for (const life of Object.values(common)) life(cluster);
  },
  ...programLives,
  "tenants leave"({ repeatEvery, pickBetween, addKeys }) {
    for (const number of listNumbersBelow(100)) addKeys(`tenants/t${number}/`, 12);
    for (const hour of repeatEvery(day))
      if (pickBetween(1, 5) === 1)
        addKeys(`tenants/former${hour}/`, 12, createLifetimeUntil(hour, pickBetween(10, 590) * day));
  },
  tended({ repeatEvery, pickBetween, addKeys }) {
    for (const folder of ["db", "web"]) addKeys(`config/store/${folder}/`, 40);
    for (const hour of repeatEvery(4 * day))
      addKeys(
        `config/store/flag${hour}-`,
        pickBetween(1, 2),
        createLifetime(hour, pickBetween(100, 400) * day),
      );
    for (const hour of repeatEvery(4 * day))
      addKeys(
        `config/store/old${hour}-`,
        pickBetween(1, 2),
        createLifetimeUntil(hour, pickBetween(100, 400) * day),
      );
  },
  cleaning: retireApplications,
  "cleaning, previews"(cluster) {
    retireApplications(cluster);
    common.previews(cluster);
  },
  "cleaning, busy team"(cluster) {
    retireApplications(cluster);
    // It deploys in the hours of the accidents.
    for (const date of listNumbersBelow(lastHour / day))
      for (const hour of [10, 12, 14, 16].map((hourOfDay) => date * day + hourOfDay))
        cluster.addKeys(`config/app-19/deploy${hour}/`, 40, createLifetime(hour, 3));
  },
  "day-long cleanup"({ pickOldLifetime, addApplication }) {
    for (const hour of listNumbersBelow(day))
      addApplication(`old${hour}`, { ...pickOldLifetime(), deletedAt: 10 * day + hour });
  },
  "nightly rewrite": rewriteNightly,
  "one deep root"({ repeatEvery, addKeys }) {
    for (const number of listNumbersBelow(20)) addKeys(`acme/prod/app-${number}/`, 25);
    for (const hour of repeatEvery(7 * day))
      addKeys(`acme/prod/exports/${hour}/`, 20, createLifetime(hour, 56 * day + 1));
  },
  "rewrite, previews"(cluster) {
    rewriteNightly(cluster);
    common.previews(cluster);
  },
} satisfies Record<string, Life>;
export type LifeName = keyof typeof lives;
