import { Empty } from "#app/_ui/status/empty.tsx";

export function NoDestinations({ mayManage }: { mayManage: boolean }) {
  return (
    <Empty title="No destinations yet" picture={false}>
      Archives are stored only on the Snapkeep host. To keep off-host copies,{" "}
      {mayManage ? "add" : "ask an administrator to add"} a network share, an S3 bucket or an Azure container.
    </Empty>
  );
}
