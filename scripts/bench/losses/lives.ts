// What clusters delete without any accident.
import { day, from, isWorkTime, type Life, type Lifetime, month, upTo } from "./cluster.ts";
import { programLives } from "./programs.ts";

const until = (deletedAt: number, hours: number): Lifetime => from(deletedAt - hours, hours);

const common = {
  previews({ previews, addApplication }) {
    for (const lifetime of previews()) addApplication(`preview${lifetime.createdAt}`, lifetime);
  },
  releases({ every, addKeys }) {
    for (const hour of every(3.5 * day)) addKeys(`releases/${hour}/`, 30, from(hour, 7 * day));
  },
  "blue/green"({ every, between, addKeys }) {
    for (const hour of every(2 * day)) {
      addKeys("shop/blue/", 40, from(hour, day + between(0, 2)));
      addKeys("shop/green/", 40, from(hour + day, day + between(0, 2)));
    }
  },
  leases({ every, between, addKeys }) {
    for (const hour of every(1)) {
      const isBurst = between(1, 200) === 1;
      addKeys(`vault/sys/expire/${hour}-`, isBurst ? between(30, 300) : between(0, 3), from(hour, 32 * day));
    }
  },
  "dated folders"({ every, between, addKeys }) {
    for (const hour of every(day)) addKeys(`reports/${hour}/`, between(10, 25), from(hour, 3 * month + 3));
  },
  "monthly purge"({ every, addKeys }) {
    for (const hour of every(month))
      for (const date of upTo(30))
        addKeys(`audit/${hour}-${date}-`, 5, { createdAt: hour + date * day, deletedAt: hour + 2 * month });
  },
  queue({ every, between, addKeys }) {
    for (const hour of every(1))
      addKeys(`queue/jobs/${hour}-`, between(0, isWorkTime(hour) ? 15 : 2), from(hour, between(1, 3)));
  },
  Patroni({ every, addKeys }) {
    addKeys("service/pg/", 5);
    for (const hour of every(20 * day)) addKeys(`service/pg/members/${hour}-`, 3, from(hour, 20 * day));
  },
  flags({ every, between, addKeys }) {
    addKeys("config/flags/", 60);
    for (const hour of every(3 * day))
      addKeys(`config/flags/${hour}-`, between(1, 4), until(hour, between(20, 400) * day));
  },
  "token rotation"({ every, records }) {
    for (const hour of every(month))
      for (const number of upTo(12))
        records.push({ kind: "acl-token", name: `rotated-${number}`, ...from(hour, month + day) });
  },
  "service retired"({ every, longAgo, addApplication }) {
    for (const hour of every(month)) addApplication(`retired${hour}`, { ...longAgo(), deletedAt: hour });
  },
} satisfies Record<string, Life>;

const rewriteNightly: Life = ({ records }) => {
  for (const record of records) record.isRewrittenNightly = record.name.startsWith("config/");
};

const retireApplications: Life = ({ longAgo, addApplication }) => {
  for (const date of [5, 11, 17, 105, 111, 117])
    addApplication(`old${date}`, { ...longAgo(), deletedAt: date * day });
};

export const lives = {
  ...common,
  together(cluster) {
    for (const life of Object.values(common)) life(cluster);
  },
  ...programLives,
  "tenants leave"({ every, between, addKeys }) {
    for (const number of upTo(100)) addKeys(`tenants/t${number}/`, 12);
    for (const hour of every(day))
      if (between(1, 5) === 1) addKeys(`tenants/former${hour}/`, 12, until(hour, between(10, 590) * day));
  },
  tended({ every, between, addKeys }) {
    for (const folder of ["db", "web"]) addKeys(`config/store/${folder}/`, 40);
    for (const hour of every(4 * day))
      addKeys(`config/store/flag${hour}-`, between(1, 2), from(hour, between(100, 400) * day));
    for (const hour of every(4 * day))
      addKeys(`config/store/old${hour}-`, between(1, 2), until(hour, between(100, 400) * day));
  },
  cleaning: retireApplications,
  "cleaning, previews"(cluster) {
    retireApplications(cluster);
    common.previews(cluster);
  },
  "day-long cleanup"({ longAgo, addApplication }) {
    for (const hour of upTo(day)) addApplication(`old${hour}`, { ...longAgo(), deletedAt: 10 * day + hour });
  },
  "nightly rewrite": rewriteNightly,
  "one deep root"({ every, addKeys }) {
    for (const number of upTo(20)) addKeys(`acme/prod/app-${number}/`, 25);
    for (const hour of every(7 * day)) addKeys(`acme/prod/exports/${hour}/`, 20, from(hour, 56 * day + 1));
  },
  "rewrite, previews"(cluster) {
    rewriteNightly(cluster);
    common.previews(cluster);
  },
} satisfies Record<string, Life>;
export type LifeName = keyof typeof lives;
