import { expect, it } from "vitest";
import { describeUnsignedBackup, selectCandidateSeries } from "./candidates.ts";

type Series = Parameters<typeof describeUnsignedBackup>[0];
type Choice = Parameters<typeof describeUnsignedBackup>[1];

const series = (id: string, installation: string | null, isEncrypted = false) =>
  ({
    id,
    isEncrypted,
    begunAt: new Date(10),
    owner: installation === null ? null : { installation, instance: "1" },
  }) as Series;
const signed = series("signed", "ours");
const unsigned = series("unsigned", null);
const encrypted = series("encrypted", "ours", true);
const olderEncrypted = series("encrypted by an earlier version", null, true);
const foreign = series("foreign", "theirs");
const usual: Choice = { holder: "ours", installation: null, until: null, hasKit: false, hasKey: true };

it.each<[string, Series[], Partial<Choice>, Series[]]>([
  ["takes only the marker's installation", [foreign, signed, encrypted], {}, [signed, encrypted]],
  ["takes the named installation", [foreign, signed], { installation: "theirs" }, [foreign]],
  ["takes no unsigned backup for a named instance", [unsigned, signed], { installation: "ours-1" }, [signed]],
  ["takes a backup of the chosen time", [signed], { until: new Date(10) }, [signed]],
  ["takes no later one", [signed], { until: new Date(9) }, []],
  [
    "tries an unsigned backup last",
    [unsigned, olderEncrypted, signed],
    {},
    [olderEncrypted, signed, unsigned],
  ],
  ["keeps the order without a key", [unsigned, signed], { hasKey: false }, [unsigned, signed]],
  [
    "takes only encrypted backups with a kit",
    [unsigned, signed, encrypted],
    { hasKit: true, holder: "theirs" },
    [encrypted],
  ],
  ["takes a signed one with a kit if none is encrypted", [unsigned, signed], { hasKit: true }, [signed]],
  ["takes none with a kit if it can't check the signature", [signed], { hasKit: true, hasKey: false }, []],
])("a restore of Snapkeep %s", (_, all, choice, tried) => {
  expect(selectCandidateSeries(all, { ...usual, ...choice }).candidates).toEqual(tried);
});

it.each([
  ["a checked signature", 0, signed, true],
  ["encryption", 0, encrypted, false],
  ["a signature without its key", 1, signed, false],
  ["no signature", 1, unsigned, true],
])("a backup with %s has %i warnings", (_, count, backup, hasKey) => {
  expect(describeUnsignedBackup(backup, { ...usual, hasKey })).toHaveLength(count);
});
