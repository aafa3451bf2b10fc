import { foreignText, type FileDecoder } from '@/lib/base/file-text';
import type { ConfigIssueCollector } from './collector';
import type { ClusterEntry, ConfigFile } from './file-schema';
import { protobufSettingsOf, type ProtobufSettings } from './protobuf-schema';

interface Inputs {
  readonly file: { readonly name: string; readonly content: ConfigFile } | null;
  readonly readText: (path: string, decode?: FileDecoder) => string;
  readonly absolutePath: (name: string, from: 'file') => string;
}

export function protobufOf(own: ClusterEntry['protobuf'], { file, absolutePath }: Inputs): ProtobufSettings {
  return protobufSettingsOf([file?.content.protobuf, own], (name) => absolutePath(name, 'file'));
}

/** Without this check, a misspelled file name would only be noticed when a value is read. */
export function checkProtobufFiles({ file, readText }: Inputs, collect: ConfigIssueCollector): void {
  const { protobuf, clusters = [] } = file?.content ?? {};
  const entries = [protobuf, ...clusters.map((cluster) => cluster.protobuf)];
  entries.forEach((entry, at) =>
    entry?.files.forEach((name, index) => {
      const field = `${at === 0 ? '' : `clusters[${at - 1}].`}protobuf.files[${index}]`;
      collect.attempt(file?.name ?? '', field, name, () => {
        try {
          // It may be a binary descriptor set. The parser checks the text.
          return readText(name, foreignText);
        } catch (error) {
          if ((error as NodeJS.ErrnoException).code === 'EISDIR') return '';
          throw error;
        }
      });
    }),
  );
}
