import type { ReactNode } from "react";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import css from "./destinations.module.css";
import { hasObjectLockSetting } from "./lock-fields.tsx";

type Typed = { bucket?: string; prefix?: string; lockBy?: string; lockDays?: string; kmsKeyId?: string };

/** The minimum permissions for the access key of a bucket. */
export function KeyPolicy({ typed }: { typed: Typed }) {
  const policy = JSON.stringify(buildIamPolicy(typed), null, 2);
  return <RequiredPermissions text={policy} copy="Copy policy" />;
}

type RightsProps = { text: string; copy: string; children?: ReactNode };

export function RequiredPermissions({ text, copy, children }: RightsProps) {
  return (
    <details className={css.policy}>
      <summary>IAM policy for the access key</summary>
      {children}
      <div>
        <pre className="mono">{text}</pre>
        <CopyButton text={text} label={copy} />
      </div>
    </details>
  );
}

function buildIamPolicy(typed: Typed): object {
  const { bucket = "", prefix = "", kmsKeyId = "" } = typed;
  const listLockActions = (...names: string[]) =>
    hasObjectLockSetting(typed) ? names.map((name) => `s3:${name}`) : [];
  const bucketArn = `arn:aws:s3:::${bucket}`;
  const createAllowStatement = (actions: string[], resource: string) => ({
    Effect: "Allow",
    Action: actions,
    Resource: resource,
  });
  const objects = ["PutObject", "GetObject", "GetObjectVersion", "DeleteObject", "DeleteObjectVersion"];
  return {
    Version: "2012-10-17",
    Statement: [
      createAllowStatement(
        [
          ...[...objects, "AbortMultipartUpload"].map((name) => `s3:${name}`),
          ...listLockActions("PutObjectRetention", "GetObjectRetention"),
        ],
        `${bucketArn}/${prefix}*`,
      ),
      // Without ListBucket, S3 answers "access denied" for a missing copy.
      createAllowStatement(
        [
          ...["ListBucket", "ListBucketVersions", "ListBucketMultipartUploads"].map((name) => `s3:${name}`),
          ...listLockActions("GetBucketObjectLockConfiguration"),
        ],
        bucketArn,
      ),
      ...(kmsKeyId.startsWith("arn:")
        ? [createAllowStatement(["kms:GenerateDataKey", "kms:Decrypt"], kmsKeyId)]
        : []),
    ],
  };
}
