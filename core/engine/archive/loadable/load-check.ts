import { getListField, getMapField, getTextField } from "../records/identity.ts";
import { isRecordFields } from "../records/msgpack-reader.ts";
import {
  type KvRecord,
  type OtherRecord,
  type RecordFields,
  type RecordVisitor,
  zeroTime,
} from "../records/visitor.ts";
import { CatalogCheck } from "./catalog-check.ts";
import type { LoadFault } from "./contract.ts";
import { FaultList } from "./fault-list.ts";
import { findRequiredFieldViolations } from "./needed-values.ts";
import { findTemplateFault } from "./query-template.ts";
import { isStoredUuid } from "./uuid.ts";

type LoadCheck = Required<Pick<RecordVisitor, "kv" | "other">> & {
  /** Problems that would stop any Consul version. */
  readonly result: () => LoadFault[];
};

/** Checks each record of a snapshot as Consul's restore would insert it. Keys need one comparison each. */
export function createLoadCheck(): LoadCheck {
  const faults = new FaultList();
  const catalog = new CatalogCheck(faults);
  return {
    kv: (record) => collectKeyFaults(record, faults),
    other: (record) => {
      for (const { rule, field } of findRequiredFieldViolations(record)) {
        faults.add(rule, `${describeRecord(record)}: ${field}`);
      }
      switch (record.kind) {
        case "node":
        case "service":
        case "check":
          return catalog.add(record);
        case "session":
          return collectSessionFaults(record, faults);
        case "acl-token":
        case "acl-role":
          return collectTokenFaults(record, faults);
        case "prepared-query": {
          const fault = findTemplateFault(record.fields);
          if (fault !== null) faults.add(fault, describeRecord(record));
          return;
        }
        case "config-entry":
          return collectConfigEntryFaults(record, faults);
        case "service-virtual-ip":
          return collectVirtualIpFaults(record, faults);
      }
    },
    result: () => faults.result(),
  };
}

function collectKeyFaults({ key, session, offset }: KvRecord, faults: FaultList): void {
  if (key.length === 0) {
    faults.add("no-value", `the key at byte ${offset} of state.bin: Key`);
  }
  if (session !== "" && !isStoredUuid(session)) {
    faults.add("no-uuid", `key ${Buffer.from(key).toString()}: Session`);
  }
}

function collectSessionFaults(record: OtherRecord, faults: FaultList): void {
  const { fields } = record;
  const id = getTextField(fields, "ID");
  if (id !== "" && !isStoredUuid(id)) {
    faults.add("session-id", describeRecord(record));
  }
  const checks = [
    ...getListField(fields, "Checks"),
    ...getListField(fields, "NodeChecks"),
    ...getListField(fields, "ServiceChecks").map((check) =>
      isRecordFields(check) ? getTextField(check, "ID") : check,
    ),
  ];
  if (checks.includes("")) {
    faults.add("session-check", describeRecord(record));
  }
}

/** Tokens, and the links that roles have, too. */
function collectTokenFaults(record: OtherRecord, faults: FaultList): void {
  const { kind, fields } = record;
  if (kind === "acl-token" && getTextField(fields, "AccessorID") === "") {
    faults.add("token-without-accessor", describeRecord(record));
  }
  const expires = getTextField(fields, "ExpirationTime");
  if (expires !== "" && expires !== zeroTime && Date.parse(expires) < 0) {
    faults.add("token-expiry", describeRecord(record));
  }
  const links = [...getListField(fields, "Policies"), ...getListField(fields, "Roles")];
  if (links.some((link) => isRecordFields(link) && !isStoredUuid(getTextField(link, "ID")))) {
    faults.add("policy-link", describeRecord(record));
  }
}

function collectConfigEntryFaults({ fields }: OtherRecord, faults: FaultList): void {
  const kind = getTextField(fields, "Kind");
  const entry = getMapField(fields, "Entry");
  if (kind === "sameness-group") {
    faults.add("sameness-group", `${kind} ${getTextField(entry, "Name")}`);
  }
  if (kind === "proxy-defaults" && !isProtocolReadable(getMapField(entry, "Config"))) {
    faults.add("proxy-protocol", `${kind} ${getTextField(entry, "Name")}`);
  }
}

/** Numbers and switches become text there; lists and structures don't. */
function isProtocolReadable(config: RecordFields | null): boolean {
  const name = Object.keys(config ?? {}).find((key) => key.toLowerCase() === "protocol");
  const protocol = name === undefined ? null : config?.[name];
  return protocol === null || typeof protocol !== "object" || protocol instanceof Uint8Array;
}

function collectVirtualIpFaults({ fields, identity }: OtherRecord, faults: FaultList): void {
  if (getMapField(getMapField(fields, "Service"), "ServiceName") === null) {
    faults.add("old-virtual-ip", `service ${identity}`);
  }
}

/** Its kind and name. For a token without an accessor, its description. */
function describeRecord({ kind, identity, fields }: OtherRecord): string {
  const kindLabel = kind.replace("acl-", "ACL ").replaceAll("-", " ");
  if (identity !== "") return `${kindLabel} ${identity}`;
  const description = getTextField(fields, "Description");
  return description === ""
    ? `${kindLabel} made at index ${String(fields.CreateIndex ?? 0)}`
    : `${kindLabel} "${description}"`;
}
