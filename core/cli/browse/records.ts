import {
  createArchiveVerifier,
  type RecordFields,
  type RecordKind,
  toPlainJson,
  type VerifyReport,
} from "#core/engine/archive/index.ts";
import { redactRecord, redactTextsWithSecrets } from "#core/engine/archive/redaction/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { openStoredIndex } from "../contents/contents-index.ts";
import { createRunFingerprinter } from "../contents/fingerprinter.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import { createBufferedOutput } from "../terminal/buffered-output.ts";
import { printArchiveFindings } from "../terminal/findings-text.ts";
import { createJsonList } from "../terminal/json-list.ts";
import { createTable } from "../terminal/table.ts";
import { type ShownRecord, toColumnHeadings, toRecordCells } from "./record-columns.ts";
import { createVirtualIpResolver } from "./virtual-ips.ts";

type RecordListOptions = {
  readonly kind: RecordKind;
  readonly reveal: boolean;
  readonly format: "pretty" | "json";
};

/** Lists all records of a kind in the order of state.bin. */
export async function printRecords(
  archive: ArchiveFile,
  options: RecordListOptions,
  io: CommandIo,
): Promise<ExitCode> {
  // An index has no secrets, so revealing them needs the archive.
  await using storedContents = options.reveal ? null : await openStoredIndex(archive);
  if (storedContents === null) return await printFromArchive(archive, options, io);
  const { index } = storedContents;
  io.progress.hide();
  const printer = createRecordPrinter(options, io.out.write);
  const fingerprint = createRunFingerprinter();
  const redact = (fields: RecordFields) => redactTextsWithSecrets(fields, fingerprint);
  for (const kind of printer.kinds) {
    let after: string | undefined;
    do {
      const page = await index.records(kind, { limit: 1000, budgetMs: 60_000, after, redact });
      for (const record of page.items) await printer.add(record, kind);
      after = page.next ?? undefined;
    } while (after !== undefined);
  }
  await printer.end();
  return exitCodes.fine;
}

async function printFromArchive(
  archive: ArchiveFile,
  options: RecordListOptions,
  io: CommandIo,
): Promise<ExitCode> {
  const bufferedOutput = createBufferedOutput(io.out);
  const printer = createRecordPrinter(options, bufferedOutput.write);
  const report = await readRecords(archive, options, printer);
  io.progress.hide();
  if (!report.ok) {
    bufferedOutput.drop();
    await printArchiveFindings(io, archive.name, report);
    return exitCodes.found;
  }
  await printer.end();
  await bufferedOutput.release();
  return exitCodes.fine;
}

/** Reads and verifies the archive, and passes its records on after each piece. */
async function readRecords(
  archive: ArchiveFile,
  { reveal }: RecordListOptions,
  { kinds, add }: RecordPrinter,
): Promise<VerifyReport> {
  const fingerprint = createRunFingerprinter();
  let pendingRecords: (ShownRecord & { kind: RecordKind })[] = [];
  const verifier = createArchiveVerifier({
    visitor: {
      other: (record) => {
        if (!kinds.includes(record.kind)) return;
        const { identity, fields } = reveal ? record : redactRecord(record, fingerprint);
        pendingRecords.push({
          ...record,
          identity,
          fields: reveal ? fields : redactTextsWithSecrets(fields, fingerprint),
        });
      },
    },
  });
  const flushRecords = async (): Promise<void> => {
    const records = pendingRecords;
    pendingRecords = [];
    for (const record of records) await add(record, record.kind);
  };
  for await (const chunk of archive.open()) {
    await verifier.write(chunk);
    await flushRecords();
  }
  const report = await verifier.end();
  await flushRecords();
  return report;
}

type RecordPrinter = {
  /** The kinds of the records that it needs. */
  readonly kinds: readonly RecordKind[];
  readonly add: (record: ShownRecord, kind: RecordKind) => Promise<void> | undefined;
  readonly end: () => Promise<void>;
};

function createRecordPrinter(
  { kind, format }: RecordListOptions,
  write: (text: string) => Promise<void> | undefined,
): RecordPrinter {
  if (format === "json") {
    const list = createJsonList(write, { kind }, "records");
    return {
      kinds: [kind],
      add: ({ identity, typeName, bytes, fields }) =>
        list.add({ identity, typeName, bytes, fields: toPlainJson(fields) }),
      end: async () => void (await list.end({})),
    };
  }
  const printer = createTablePrinter(kind, write);
  return kind === "service-virtual-ip" ? addVirtualIpAddresses(printer) : printer;
}

/** An archive has its virtual IPs before its services, so they are printed at the end. */
function addVirtualIpAddresses(printer: RecordPrinter): RecordPrinter {
  const resolver = createVirtualIpResolver();
  const virtualIps: ShownRecord[] = [];
  return {
    kinds: [...printer.kinds, "service"],
    add: (record, kind) => void (kind === "service" ? resolver.addService(record) : virtualIps.push(record)),
    end: async () => {
      for (const record of resolver.resolveAddresses(virtualIps))
        await printer.add(record, "service-virtual-ip");
      await printer.end();
    },
  };
}

function createTablePrinter(
  kind: RecordKind,
  write: (text: string) => Promise<void> | undefined,
): RecordPrinter {
  const table = createTable(write, toColumnHeadings(kind));
  let count = 0;
  return {
    kinds: [kind],
    add: (record) => {
      count += 1;
      return table.add(toRecordCells(kind, record));
    },
    end: async () => {
      await table.fixWidthsAndFlushRows();
      await write(`\n${formatCountWithNoun(count, "record")}\n`);
    },
  };
}
