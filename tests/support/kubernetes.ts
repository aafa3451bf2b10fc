import { parseAllDocuments } from 'yaml';

/** Rendered Kubernetes manifests, and what they give a pod. */

type Probe =
  | { readonly exec: { readonly command: readonly string[] } }
  | { readonly httpGet: { readonly path: string; readonly port: string } };
export type ProbeName = 'startupProbe' | 'readinessProbe' | 'livenessProbe';

interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: { readonly fieldRef: { readonly fieldPath: string } };
}

interface PodContainer extends Readonly<Record<ProbeName, Probe>> {
  readonly args: readonly string[];
  readonly env: readonly Variable[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly securityContext: { readonly readOnlyRootFilesystem: boolean };
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[];
}

/** A container from the chart's values. */
export interface Sidecar {
  readonly name: string;
  readonly command: readonly string[];
}

interface Volume {
  readonly name: string;
  readonly configMap?: { readonly name: string };
  readonly secret?: {
    readonly secretName: string;
    readonly defaultMode?: number;
    readonly items?: readonly { readonly key: string; readonly path: string }[];
  };
}

export interface StatefulSet {
  readonly kind: 'StatefulSet';
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly serviceName: string;
    readonly replicas: number;
    readonly ordinals?: { readonly start: number };
    readonly template: {
      readonly metadata: {
        readonly labels: Readonly<Record<string, string>>;
        readonly annotations?: Readonly<Record<string, string>>;
      };
      readonly spec: {
        readonly enableServiceLinks?: boolean;
        readonly securityContext: {
          readonly runAsUser: number;
          readonly runAsGroup: number;
          readonly fsGroup: number;
        };
        readonly initContainers?: readonly Sidecar[];
        readonly containers: readonly [PodContainer, ...Sidecar[]];
        readonly volumes: readonly Volume[];
      };
    };
  };
}

/** The content of a ConfigMap or a Secret. */
export type Files = Readonly<Record<string, string>>;

export interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly spec: Readonly<Record<string, unknown>>;
  readonly data?: Files;
}

export function parseManifests(text: string): Manifest[] {
  return parseAllDocuments(text).map((document) => {
    if (document.errors.length > 0) throw document.errors[0]!;
    return document.toJS();
  });
}

export function manifestOf(manifests: readonly Manifest[], kind: string, name: string): Manifest {
  const found = manifests.find((one) => one.kind === kind && one.metadata.name === name);
  if (found === undefined) throw new Error(`There is no ${kind} ${name}.`);
  return found;
}

export const statefulSetOf = (manifests: readonly Manifest[], name: string) =>
  manifestOf(manifests, 'StatefulSet', name) as unknown as StatefulSet;

/** The ConfigMaps and Secrets of a namespace. */
export interface Sources {
  readonly manifests: readonly Manifest[];
  readonly secrets: Readonly<Record<string, Files>>;
}

/** The files that a volume gets from its ConfigMap or Secret, or null for other volumes. */
export function filesOf({ configMap, secret }: Volume, { manifests, secrets }: Sources): Files | null {
  if (configMap !== undefined) return manifestOf(manifests, 'ConfigMap', configMap.name).data!;
  if (secret === undefined) return null;
  const files = secrets[secret.secretName];
  if (files === undefined) throw new Error(`There is no Secret ${secret.secretName}.`);
  return secret.items ? Object.fromEntries(secret.items.map((item) => [item.path, files[item.key]!])) : files;
}

export function environmentOf(
  set: { readonly spec: Pick<StatefulSet['spec'], 'template'> },
  ordinal: number,
): Record<string, string> {
  const { template } = set.spec;
  const labels = { ...template.metadata.labels, 'apps.kubernetes.io/pod-index': String(ordinal) };
  const fields = new Map(Object.entries(labels).map(([key, value]) => [`metadata.labels['${key}']`, value]));
  const variables = template.spec.containers[0].env.map(({ name, value, valueFrom }) => {
    const known = value ?? fields.get(valueFrom?.fieldRef.fieldPath ?? '');
    if (known === undefined)
      throw new Error(`${name}: ${JSON.stringify(valueFrom)} is not a field known here`);
    return [name, known];
  });
  // Kubernetes injects these for each service in the namespace, using its name in upper case.
  const links = { ZOODECK_PORT: 'tcp://10.96.0.7:3000', ZOODECK_SERVICE_PORT: '3000' };
  return { ...(template.spec.enableServiceLinks === false ? {} : links), ...Object.fromEntries(variables) };
}
