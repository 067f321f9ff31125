import type { RecordKind } from "#core/engine/archive/contract.ts";
import { createArchiveVerifier, toPlainJson, type VerifyReport } from "#core/engine/archive/index.ts";
import { redactRecord } from "#core/engine/archive/redaction/index.ts";
import { pluralize } from "#core/kernel/words.ts";
import type { ArchiveFile } from "./archive-file.ts";
import { openStoredIndex } from "./contents.ts";
import { type ExitCode, exitCodes } from "./exit.ts";
import { printArchiveFindings } from "./findings-text.ts";
import { createRunFingerprinter } from "./fingerprinter.ts";
import { createHeldOutput } from "./held-output.ts";
import type { CommandIo } from "./io.ts";
import { createJsonList } from "./json-list.ts";
import { type ShownRecord, toColumnHeadings, toRecordRow } from "./record-columns.ts";
import { createTable } from "./table.ts";

export type RecordsQuestion = {
  readonly kind: RecordKind;
  readonly reveal: boolean;
  readonly format: "pretty" | "json";
};

/** Lists all records of a kind in the order of state.bin. */
export async function listRecords(
  archive: ArchiveFile,
  question: RecordsQuestion,
  io: CommandIo,
): Promise<ExitCode> {
  // An index has no secrets, so revealing them needs the archive.
  const storedContents = question.reveal ? null : await openStoredIndex(archive);
  if (storedContents === null) return await listFromArchive(archive, question, io);
  const { index, close } = storedContents;
  try {
    io.progress.hide();
    const form = createForm(question, io.out.write);
    let after: string | undefined;
    do {
      const page = await index.records(question.kind, { limit: 1000, budgetMs: 60_000, after });
      for (const record of page.items) await form.add(record);
      after = page.next ?? undefined;
    } while (after !== undefined);
    await form.end();
    return exitCodes.fine;
  } finally {
    await close();
  }
}

async function listFromArchive(
  archive: ArchiveFile,
  question: RecordsQuestion,
  io: CommandIo,
): Promise<ExitCode> {
  const heldOutput = createHeldOutput(io.out);
  const form = createForm(question, heldOutput.write);
  const report = await readRecords(archive, question, form.add);
  io.progress.hide();
  if (!report.ok) {
    heldOutput.drop();
    await printArchiveFindings(io, archive.name, report);
    return exitCodes.found;
  }
  await form.end();
  await heldOutput.release();
  return exitCodes.fine;
}

/** Reads and verifies the archive, and passes its records on after each piece. */
async function readRecords(
  archive: ArchiveFile,
  { kind, reveal }: RecordsQuestion,
  add: (record: ShownRecord) => Promise<void> | undefined,
): Promise<VerifyReport> {
  const fingerprintOf = createRunFingerprinter();
  let pendingRecords: ShownRecord[] = [];
  const verifier = createArchiveVerifier({
    visitor: {
      other: (record) => {
        if (record.kind === kind)
          pendingRecords.push(reveal ? record : { ...record, ...redactRecord(record, fingerprintOf) });
      },
    },
  });
  const flushRecords = async (): Promise<void> => {
    const records = pendingRecords;
    pendingRecords = [];
    for (const record of records) await add(record);
  };
  for await (const chunk of archive.open()) {
    await verifier.write(chunk);
    await flushRecords();
  }
  const report = await verifier.end();
  await flushRecords();
  return report;
}

type Form = {
  readonly add: (record: ShownRecord) => Promise<void> | undefined;
  readonly end: () => Promise<void>;
};

function createForm(
  { kind, format }: RecordsQuestion,
  write: (text: string) => Promise<void> | undefined,
): Form {
  if (format === "json") {
    const list = createJsonList(write, { kind }, "records");
    return {
      add: ({ identity, typeName, bytes, fields }) =>
        list.add({ identity, typeName, bytes, fields: toPlainJson(fields) }),
      end: async () => void (await list.end({})),
    };
  }
  const table = createTable(write, toColumnHeadings(kind));
  let count = 0;
  return {
    add: (record) => {
      count += 1;
      return table.add(toRecordRow(kind, record));
    },
    end: async () => {
      await table.end();
      await write(`\n${pluralize(count, "record")}\n`);
    },
  };
}
