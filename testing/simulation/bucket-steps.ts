import { existsSync } from "node:fs";
import * as fc from "fast-check";
import { expect } from "vitest";
import { s3Refusal } from "../data/bucket-rules.ts";
import type { BucketWorld } from "./bucket-world.ts";

type Step = (world: BucketWorld) => Promise<void>;

/** The lifecycle rule waits for longer than the daily listing, as the manual asks. */
const namesAreDeleted = fc.integer({ min: 1, max: 23 }).map(
  (hours): Step =>
    async ({ s3, bucket, live }) => {
      await s3.hide(bucket, ".snap");
      for (const passing of [hours, 24, 1]) await live(passing);
      await s3.expireHidden(bucket);
    },
);

/** The channel gets one alert, and its end only after the key works again. */
const keyExpires = fc.shuffledSubarray([2, 20, 24, "restart" as const], { minLength: 4 }).map(
  (events): Step =>
    async ({ proxy, messages, live, restart }) => {
      const news = () => messages.splice(0).filter((message) => !message.startsWith("alarm.repeated"));
      await proxy.use(s3Refusal(403, "InvalidAccessKeyId"));
      for (const event of [1, ...events, "restart" as const, 1])
        await (event === "restart" ? restart() : live(event));
      const during = news();
      expect(during, events.join()).toEqual([expect.stringMatching(/^alarm.raised /)]);
      await proxy.clear();
      for (const hours of [1, 12, 1]) await live(hours);
      expect(news(), events.join()).toEqual(during.map((message) => message.replace("raised", "resolved")));
    },
);

const day = fc.constant<Step>(({ live }) => live(24));

export const bucketStory = fc
  .tuple(namesAreDeleted, namesAreDeleted, keyExpires, day)
  .chain((steps) => fc.shuffledSubarray(steps, { minLength: steps.length }));

export async function checkAllArchives({ snapkeep, taken }: BucketWorld): Promise<void> {
  const away = taken.filter((id) => !existsSync(snapkeep.archivePath(id)));
  expect(away, "no archive was only in the bucket").not.toEqual([]);
  for (const id of away) {
    await snapkeep.execute("snapshots.fetch", { id });
    await expect.poll(() => existsSync(snapkeep.archivePath(id)), { message: `${id} is lost` }).toBe(true);
  }
}
