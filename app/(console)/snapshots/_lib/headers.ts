import { formatNumber } from "#app/_ui/text/format.ts";

/** Formats the numbers in Consul's headers. Other values stay as they are. */
export function formatConsulHeader(name: string, value: string): string {
  switch (name.toLowerCase()) {
    case "x-consul-index":
      return /^\d+$/.test(value) ? formatNumber(Number(value)) : value;
    case "x-consul-lastcontact":
      return /^\d+$/.test(value) ? `${formatNumber(Number(value))} ms` : value;
    default:
      return value;
  }
}
