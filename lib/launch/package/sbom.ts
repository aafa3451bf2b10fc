// Describes the package in CycloneDX. The document has no date and no random part, so the same sources give the same bytes.
import { createHash } from 'node:crypto';
import type { BuildCommit } from '@/lib/config/host';
import type { Component, LicensedComponent } from './inventory.ts';
import type { Manifest } from './read-json.ts';

export interface Content {
  metadata: { component: { 'bom-ref': string } };
  components: ReturnType<typeof componentOf>[];
  dependencies: { ref: string; dependsOn: string[] }[];
  compositions: { dependencies: string[] }[];
}

function purlOf({ name, version }: Component) {
  return `pkg:npm/${name.replace('@', '%40')}${version === undefined ? '' : `@${encodeURIComponent(version)}`}`;
}

function hashesOf(integrity: string) {
  return integrity.split(' ').map((hash) => {
    const [, bits, digest] = /^sha(\d+)-(.*)$/.exec(hash) ?? [];
    if (digest === undefined) throw new Error(`${hash} in package-lock.json is not a valid SHA hash.`);
    return { alg: `SHA-${bits}`, content: Buffer.from(digest, 'base64').toString('hex') };
  });
}

function licensesOf(license: string) {
  return [license.includes(' ') ? { expression: license } : { license: { id: license } }];
}

function componentOf(component: LicensedComponent) {
  const { ref, name, version, license, integrity, delivery, cpe } = component;
  const [, group, ownName] = /^(?:(@[^/]+)\/)?(.*)$/.exec(name) ?? [];
  return {
    type: 'library',
    'bom-ref': ref,
    group,
    name: ownName,
    version,
    scope: 'required',
    hashes: integrity && hashesOf(integrity),
    licenses: licensesOf(license),
    purl: component.purl ?? purlOf(component),
    cpe,
    properties: [{ name: 'zoodeck:delivery', value: delivery }],
  };
}

/** A UUID of version 8, which leaves its content to the application. */
function serialNumberOf(content: object) {
  const hex = createHash('sha256').update(JSON.stringify(content)).digest('hex');
  return `urn:uuid:${hex.slice(0, 30).replace(/^(.{8})(.{4})(.{3})(.{3})/, '$1-$2-8$3-8$4-')}`;
}

/** Returns the document's text. `commit` is null if it is unknown. */
export function sbom(
  { name, version, description, license }: Manifest,
  commit: BuildCommit | null,
  components: readonly LicensedComponent[],
) {
  const ref = `${name}@${version}`;
  const children = (parent: string) =>
    components.filter((one) => (one.parent ?? ref) === parent).map((one) => one.ref);
  const parents = [...new Set(components.map(({ parent = ref }) => parent))].sort();
  const content = {
    metadata: {
      component: {
        type: 'application',
        'bom-ref': ref,
        name,
        version,
        description,
        licenses: licensesOf(license),
        // It has no package URL, because that would name a package in the public registry.
        properties: commit
          ? [
              { name: 'zoodeck:commit', value: commit.id },
              { name: 'zoodeck:modified', value: String(commit.isModified) },
            ]
          : undefined,
      },
    },
    components: components.map(componentOf),
    dependencies: parents.map((parent) => ({ ref: parent, dependsOn: children(parent) })),
    // Next does not list the dependencies of its copies.
    compositions: [{ aggregate: 'incomplete', dependencies: parents.filter((parent) => parent !== ref) }],
  };
  return documentOf(content);
}

function documentOf(content: object) {
  const head = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    serialNumber: serialNumberOf(content),
    version: 1,
  };
  return `${JSON.stringify({ ...head, ...content }, null, 2)}\n`;
}

/** Adds Node to the package's document, for a portable build. */
export function portableSbom(text: string, node: LicensedComponent) {
  const { metadata, components, dependencies, compositions } = JSON.parse(text) as Content;
  const own = metadata.component['bom-ref'];
  return documentOf({
    metadata,
    components: [...components, { ...componentOf(node), type: 'platform' }],
    dependencies: dependencies.map(({ ref, dependsOn }) => ({
      ref,
      dependsOn: ref === own ? [...dependsOn, node.ref] : dependsOn,
    })),
    // Node contains libraries too, such as V8, OpenSSL and SQLite.
    compositions: compositions.map((one) => ({ ...one, dependencies: [...one.dependencies, node.ref] })),
  });
}
