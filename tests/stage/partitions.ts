import type { Clients } from './clients';
import { brokerHost, kafkaRoot } from './kafka-znodes';
import type { Model } from './model';

/** Changes the state of a partition as Kafka's controller does. A partition is named as in Kafka: `topic-0`. */
export class Partitions {
  private readonly offline = new Set<string>();

  constructor(
    private readonly model: Model,
    private readonly clients: Clients,
  ) {}

  get withoutLeader(): string[] {
    return [...this.offline];
  }

  /** The partition that a reader with a limit is most likely to miss. */
  get last(): string {
    const name = this.model.topics
      .map((topic) => topic.name)
      .sort()
      .at(-1)!;
    return `${name}-0`;
  }

  async loseLeader(partition: string): Promise<void> {
    await this.setState(partition, (replicas) => ({ leader: -1, isr: replicas.slice(0, 1) }));
    this.offline.add(partition);
  }

  async regainLeader(partition: string): Promise<void> {
    await this.setState(partition, (replicas) => ({ leader: replicas[0], isr: replicas }));
    this.offline.delete(partition);
  }

  private async setState(partition: string, changeOf: (replicas: number[]) => object): Promise<void> {
    const [, topic, id] = /^(.+)-(\d+)$/.exec(partition) ?? [];
    const replicas = this.model.topics.find(({ name }) => name === topic)?.partitions[Number(id)];
    if (replicas === undefined) throw new RangeError(`The stage has no partition ${partition}.`);
    const path = `${kafkaRoot}/brokers/topics/${topic}/partitions/${id}/state`;
    const controller = this.clients.of(brokerHost(1));
    const { data, stat } = (await controller.getData(path)).value;
    const old = JSON.parse(String(data)) as { leader_epoch: number };
    const state = { ...old, ...changeOf(replicas), leader_epoch: old.leader_epoch + 1 };
    await controller.setData(path, Buffer.from(JSON.stringify(state)), stat.version);
  }
}
