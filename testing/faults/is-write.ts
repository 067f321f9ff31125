/** Whether a proxy's request is a PUT that can change data. Snapkeep's empty trial transaction can't. */
export const isWrite = ({ method, url }: { method: string; url: string }): boolean =>
  method === "PUT" && !url.startsWith("/v1/txn?stale&");
