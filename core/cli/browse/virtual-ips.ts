import { getNestedField, type ShownRecord } from "./record-columns.ts";

const getVirtualIpOwner = ({ fields }: ShownRecord) =>
  getNestedField(fields, ["Service", "ServiceName", "Name"]) ?? getNestedField(fields, ["Service", "Name"]);

/**
 * A virtual IP's record only has an offset, but Consul also writes the address into the service's proxies and native
 * instances. A name that is also used by a peer or in another namespace keeps its offset.
 */
export function createVirtualIpResolver() {
  const addressesByName = new Map<unknown, Set<string>>();
  return {
    addService({ fields }: ShownRecord): void {
      const address = getNestedField(fields, ["Service", "TaggedAddresses", "consul-virtual", "Address"]);
      const name =
        getNestedField(fields, ["Service", "Proxy", "DestinationServiceName"]) ||
        getNestedField(fields, ["Service", "Service"]);
      if (typeof address === "string") addressesByName.getOrInsert(name, new Set()).add(address);
    },
    resolveAddresses(records: readonly ShownRecord[]): ShownRecord[] {
      const recordsByName = Map.groupBy(records, getVirtualIpOwner);
      return records.map((record) => {
        const name = getVirtualIpOwner(record);
        const [address, otherAddress] = addressesByName.get(name) ?? [];
        return address === undefined || otherAddress !== undefined || recordsByName.get(name)?.length !== 1
          ? record
          : { ...record, fields: { ...record.fields, IP: address } };
      });
    },
  };
}
