import { expect, it } from "vitest";
import { prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createDestinationStore } from "./destination-store.ts";

const newFixture = prepareDeletionFixtures();

it("the installation keeps its first id if two destinations create one at the same time", async () => {
  const { prisma } = (await newFixture()).db;
  await prisma.setting.deleteMany({ where: { key: "installation" } });
  const store = createDestinationStore({ prisma });
  // The other destination creates its id just after this one has found none.
  const overtakenPrisma = prisma.$extends({
    query: {
      setting: {
        async findUnique({ args, query }) {
          const row = await query(args);
          await store.readOrCreateInstallationId(() => "first");
          return row;
        },
      },
    },
  }) as unknown as typeof prisma;
  const overtakenStore = createDestinationStore({ prisma: overtakenPrisma });
  expect(await overtakenStore.readOrCreateInstallationId(() => "second")).toBe("first");
  expect(await store.readOrCreateInstallationId(() => "third")).toBe("first");
});
