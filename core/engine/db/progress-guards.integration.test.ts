import { expect, it, vi } from "vitest";
import { supervision } from "#core/kernel/workers/round-state.ts";
import { prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";

const newFixture = prepareDeletionFixtures();

it("a statement counts as progress of its own round, and of no other one", async () => {
  const { prisma } = (await newFixture()).db;
  const round = { noteProgress: vi.fn(), noteFailure: vi.fn() };
  const read = async () => await prisma.snapshot.count();
  await Promise.all([read(), supervision.run({ round }, read), read()]);
  expect(round.noteProgress).toHaveBeenCalledOnce();
});
