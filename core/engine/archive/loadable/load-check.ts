import { fieldsOf, listIn, textOf } from "../records/identity.ts";
import { isFields } from "../records/msgpack-reader.ts";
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
import { findNeededValues } from "./needed-values.ts";
import { findTemplateFault } from "./query-template.ts";
import { isStoredUuid } from "./uuid.ts";

export type LoadCheck = Required<Pick<RecordVisitor, "kv" | "other">> & {
  /** Problems that would stop any Consul version. */
  readonly result: () => LoadFault[];
};

/** Checks each record of a snapshot as Consul's restore would insert it. Keys need one comparison each. */
export function createLoadCheck(): LoadCheck {
  const faults = new FaultList();
  const catalog = new CatalogCheck(faults);
  return {
    kv: (record) => checkKey(record, faults),
    other: (record) => {
      for (const { rule, field } of findNeededValues(record)) {
        faults.add(rule, `${nameOf(record)}: ${field}`);
      }
      switch (record.kind) {
        case "node":
        case "service":
        case "check":
          return catalog.add(record);
        case "session":
          return checkSession(record, faults);
        case "acl-token":
        case "acl-role":
          return checkToken(record, faults);
        case "prepared-query": {
          const fault = findTemplateFault(record.fields);
          if (fault !== null) faults.add(fault, nameOf(record));
          return;
        }
        case "config-entry":
          return checkEntry(record, faults);
        case "service-virtual-ip":
          return checkVirtualIp(record, faults);
      }
    },
    result: () => faults.result(),
  };
}

function checkKey({ key, session, offset }: KvRecord, faults: FaultList): void {
  if (key.length === 0) {
    faults.add("no-value", `the key at byte ${offset} of state.bin: Key`);
  }
  if (session !== "" && !isStoredUuid(session)) {
    faults.add("no-uuid", `key ${Buffer.from(key).toString()}: Session`);
  }
}

function checkSession(record: OtherRecord, faults: FaultList): void {
  const { fields } = record;
  const id = textOf(fields, "ID");
  if (id !== "" && !isStoredUuid(id)) {
    faults.add("session-id", nameOf(record));
  }
  const checks = [
    ...listIn(fields, "Checks"),
    ...listIn(fields, "NodeChecks"),
    ...listIn(fields, "ServiceChecks").map((check) => (isFields(check) ? textOf(check, "ID") : check)),
  ];
  if (checks.includes("")) {
    faults.add("session-check", nameOf(record));
  }
}

/** Tokens, and the links that roles have, too. */
function checkToken(record: OtherRecord, faults: FaultList): void {
  const { kind, fields } = record;
  if (kind === "acl-token" && textOf(fields, "AccessorID") === "") {
    faults.add("token-without-accessor", nameOf(record));
  }
  const expires = textOf(fields, "ExpirationTime");
  if (expires !== "" && expires !== zeroTime && Date.parse(expires) < 0) {
    faults.add("token-expiry", nameOf(record));
  }
  const links = [...listIn(fields, "Policies"), ...listIn(fields, "Roles")];
  if (links.some((link) => isFields(link) && !isStoredUuid(textOf(link, "ID")))) {
    faults.add("policy-link", nameOf(record));
  }
}

function checkEntry({ fields }: OtherRecord, faults: FaultList): void {
  const kind = textOf(fields, "Kind");
  const entry = fieldsOf(fields, "Entry");
  if (kind === "sameness-group") {
    faults.add("sameness-group", `${kind} ${textOf(entry, "Name")}`);
  }
  if (kind === "proxy-defaults" && !isProtocolRead(fieldsOf(entry, "Config"))) {
    faults.add("proxy-protocol", `${kind} ${textOf(entry, "Name")}`);
  }
}

/** Numbers and switches become text there; lists and structures don't. */
function isProtocolRead(config: RecordFields | null): boolean {
  const name = Object.keys(config ?? {}).find((key) => key.toLowerCase() === "protocol");
  const protocol = name === undefined ? null : config?.[name];
  return protocol === null || typeof protocol !== "object" || protocol instanceof Uint8Array;
}

function checkVirtualIp({ fields, identity }: OtherRecord, faults: FaultList): void {
  if (fieldsOf(fieldsOf(fields, "Service"), "ServiceName") === null) {
    faults.add("old-virtual-ip", `service ${identity}`);
  }
}

/** Its kind and name. For a token without an accessor, its description. */
function nameOf({ kind, identity, fields }: OtherRecord): string {
  const word = kind.replace("acl-", "ACL ").replaceAll("-", " ");
  if (identity !== "") return `${word} ${identity}`;
  const description = textOf(fields, "Description");
  return description === ""
    ? `${word} made at index ${String(fields.CreateIndex ?? 0)}`
    : `${word} "${description}"`;
}
