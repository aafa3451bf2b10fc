// Describes the package in CycloneDX. The document has no date and no random part, so the same sources give the same bytes.
import { createHash } from 'node:crypto';

/** @import { BuildCommit } from '@/lib/config/host' */
/** @import { Component, LicensedComponent } from './inventory.ts' */

/**
 * @typedef {object} Content
 * @property {{ component: { 'bom-ref': string } }} metadata
 * @property {ReturnType<typeof componentOf>[]} components
 * @property {{ ref: string, dependsOn: string[] }[]} dependencies
 * @property {{ dependencies: string[] }[]} compositions
 */

/** @param {Component} component */
function purlOf({ name, version }) {
  return `pkg:npm/${name.replace('@', '%40')}${version === undefined ? '' : `@${encodeURIComponent(version)}`}`;
}

/** @param {string} integrity */
function hashesOf(integrity) {
  return integrity.split(' ').map((hash) => {
    const [, bits, digest] = /^sha(\d+)-(.*)$/.exec(hash) ?? [];
    if (digest === undefined) throw new Error(`${hash} in package-lock.json is not a valid SHA hash.`);
    return { alg: `SHA-${bits}`, content: Buffer.from(digest, 'base64').toString('hex') };
  });
}

/** @param {string} license */
function licensesOf(license) {
  return [license.includes(' ') ? { expression: license } : { license: { id: license } }];
}

/** @param {LicensedComponent} component */
function componentOf(component) {
  const { ref, name, version, license, integrity, delivery, isOptional, cpe } = component;
  const [, group, ownName] = /^(?:(@[^/]+)\/)?(.*)$/.exec(name) ?? [];
  return {
    type: 'library',
    'bom-ref': ref,
    group,
    name: ownName,
    version,
    scope: isOptional === true ? 'optional' : 'required',
    hashes: integrity && hashesOf(integrity),
    licenses: licensesOf(license),
    purl: component.purl ?? purlOf(component),
    cpe,
    properties: [{ name: 'zoodeck:delivery', value: delivery }],
  };
}

/**
 * A UUID of version 8, which leaves its content to the application.
 * @param {object} content
 */
function serialNumberOf(content) {
  const hex = createHash('sha256').update(JSON.stringify(content)).digest('hex');
  return `urn:uuid:${hex.slice(0, 30).replace(/^(.{8})(.{4})(.{3})(.{3})/, '$1-$2-8$3-8$4-')}`;
}

/**
 * Returns the document's text. `commit` is null if it is unknown.
 * @param {Record<'name' | 'version' | 'description' | 'license', string>} manifest
 * @param {BuildCommit | null} commit
 * @param {readonly LicensedComponent[]} components
 */
export function sbom({ name, version, description, license }, commit, components) {
  const ref = `${name}@${version}`;
  /** @param {string} parent */
  const children = (parent) =>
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
    // Their makers compiled more into these than they list: libsql's Rust crates, and the dependencies of Next's copies.
    compositions: [{ aggregate: 'incomplete', dependencies: parents.filter((parent) => parent !== ref) }],
  };
  return documentOf(content);
}

/** @param {object} content */
function documentOf(content) {
  const head = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    serialNumber: serialNumberOf(content),
    version: 1,
  };
  return `${JSON.stringify({ ...head, ...content }, null, 2)}\n`;
}

/**
 * Returns the document of a portable build, which has Node, and only one of libsql's binaries.
 * @param {string} text the package's document
 * @param {LicensedComponent} node
 * @param {string} binary the name of the package with that binary
 */
export function portableSbom(text, node, binary) {
  /** @type {Content} */
  const { metadata, components, dependencies, compositions } = JSON.parse(text);
  const kept = components
    .filter((one) => one.scope === 'required' || `${one.group}/${one.name}` === binary)
    .map((one) => ({ ...one, scope: 'required' }));
  const refs = new Set(kept.map((one) => one['bom-ref']));
  const own = metadata.component['bom-ref'];
  return documentOf({
    metadata,
    components: [...kept, { ...componentOf(node), type: 'platform' }],
    dependencies: dependencies.map(({ ref, dependsOn }) => ({
      ref,
      dependsOn: [...dependsOn.filter((one) => refs.has(one)), ...(ref === own ? [node.ref] : [])],
    })),
    // Node contains libraries too, such as V8 and OpenSSL.
    compositions: compositions.map((one) => ({ ...one, dependencies: [...one.dependencies, node.ref] })),
  });
}
