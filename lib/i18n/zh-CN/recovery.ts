import type { recovery as source } from '../en/recovery';
import type { Translation } from '../shape';

export const recovery: Translation<typeof source> = {
  note: '命令需要手动执行，控制台只观测状态。',
  keeper: {
    title: '本向导不适用于 ClickHouse Keeper',
    text: 'Keeper 的数据文件格式不同，zkData 无法读取。请先启动已停止的服务器，不要删除任何内容。如果过半的服务器已无法恢复，请按 Keeper 手册的“Recovering after losing quorum”一节操作。',
  },
  snapshot: {
    title: '当前打开的是快照，没有可恢复的集群',
    text: '如需用快照的数据启动集群，请打开目标集群的恢复向导，选择此文件作为数据来源。',
  },
  verdicts: {
    reading: { title: '正在读取服务器状态', text: '几秒后即可显示集群状态。' },
    healthy: {
      title: '所有服务器都在提供服务，无需恢复',
      text: '如需撤销部分节点的变更，请前往“变更”页面。如需修复损坏的服务器或恢复整个集群，请在下方选择方案。',
    },
    memberFailing: {
      title: '集群仍在提供服务，但部分服务器异常',
      text: '请先查看故障服务器的日志，再重新启动。只有数据损坏时，才需要替换数据。',
    },
    unseenMember: {
      title: '集群仍在提供服务，但请先不要启动 {members}',
      text: '控制台无法确认正在提供服务的服务器是否有完整的数据。如果它们缺少某些写入，待启动的服务器加入后也会丢掉这些写入。请先备份并对比待启动服务器的数据目录。',
    },
    noQuorum: {
      title: '集群不足多数派',
      text: '通常只是服务器停止或网络不通，重新形成多数派后即可写入。启动服务器之前，请先备份并检查数据目录。不要删除任何内容。',
    },
    stopped: {
      title: '所有服务器都拒绝连接',
      text: '服务器很可能已停止。启动之前，请先备份并检查数据目录。不要删除任何内容。',
    },
    unreachable: {
      title: '控制台无法判断集群是否正常',
      text: '服务器可能仍在为其他客户端提供服务。停止服务器或做任何修改之前，请先登录所在主机检查。',
    },
    dataLost: {
      title: '集群已丢失数据',
      text: '请停止所有写入集群的应用。不要启动已停止的服务器：数据可能只剩它这一份，而启动后会从新 Leader 同步。然后用最新的数据来源重建。',
    },
    strangers: {
      title: '这些服务器不属于同一个集群',
      text: '请先修正连接地址或服务器的配置。否则，下面的 zxid 和命令可能混有不同集群的信息。',
    },
    afterLoss: {
      title: '未恢复：本次中断之前，数据就已丢失',
      text: '启动服务器找不回数据。请让所有服务器保持停止，并保留所有旧目录。可用以下来源重建：记录器在丢失之前的数据、此后没有提供过服务的服务器，或快照。只有能接受数据丢失，才直接启动服务器。',
    },
    empty: {
      title: '未恢复：集群启动后数据树为空',
      text: '请立即停止所有服务器，并保留所有旧目录。不要启动仍有数据的服务器，否则它会从没有数据的 Leader 同步。然后用最新的数据来源重建。',
    },
    zxidBack: {
      title: '未恢复：集群启动后 zxid 回退',
      text: '集群的数据较旧，见过更大 zxid 的客户端连接会被拒绝。请停止所有服务器，保留所有旧目录，再用最新的数据来源重建。',
    },
    fewerZnodes: {
      title: '集群启动后节点数减少',
      text: '如果是恢复到了某个时间点，这是正常的。否则说明数据已丢失：请保留所有旧目录，并查找更新的数据来源。',
    },
    mayBeOlder: {
      title: '集群正在提供服务，但数据可能较旧',
      text: '无法确认 Leader 有最新的写入。请保留所有旧目录。已停止的服务器，请先备份并对比数据目录，再启动。',
    },
    olderSource: {
      title: '集群已重建，但所选来源的数据较旧',
      text: '控制台观测到过比此来源更新的写入。请保留所有旧目录：其他服务器或记录器中可能还有这些写入。',
    },
    uncompared: {
      title: '服务器已重新提供服务',
      text: '中断之前，控制台没有观测过此集群，无法判断是否丢失了数据。',
    },
    resumed: {
      title: '服务器已重新提供服务，未发现数据丢失的迹象',
      text: 'epoch 没有出现重建后的跳变。如果只是启动了服务器，则无需其他操作。',
    },
    incomplete: {
      title: '集群已重建，但部分服务器异常',
      text: '请在其余服务器上换上新目录，再启动。',
    },
    recovered: {
      title: '已恢复：所有服务器都在用重建的数据提供服务',
      text: 'zxid 已大于控制台观测到的所有值，客户端会重连并建立新会话。丢失了哪些写入，见生成命令的输出。请执行最后一步，并保留旧目录，直到应用恢复正常。',
    },
  },
  outage: {
    since: '控制台于 <time></time> 发现中断。',
    end: '服务器自 <time></time> 起提供服务，起始 epoch 为 {epoch}。',
    znodes: '持久节点：之前 {before, number} 个，之后 {after, number} 个。',
  },
  empty: {
    title: '切勿同时启动多台数据目录为空的服务器。',
    text: '两台没有数据的服务器就可能选出没有数据的 Leader。仍有数据的服务器随后从这个 Leader 同步，数据也会丢失。',
  },
  known: {
    title: '最后已知状态',
    member: '服务器',
    id: '服务器 ID',
    observer: 'server.{id}（Observer）',
    state: '当前状态',
    zxid: '最新 zxid',
    zxidBefore: '中断前的最新 zxid',
    seen: '观测时间',
    folders: '数据目录',
    newest: '最新',
    behind: '落后',
    lost: '数据已丢失',
    lowerBound: '这些 zxid 只是下限：服务器此后可能又收到了写入，也可能磁盘已损坏。请检查数据目录来确认。',
    hidden: '查看 zxid 和记录器的数据，需要整棵数据树的读权限。',
    noSpan: '记录器没有可用于重建此集群的数据。',
    span: '记录器可以恢复到 <from></from> 至 <to></to> 之间的任意时间点，最新到 zxid <zxid></zxid>。{ending, select, replaced {此后集群换成了其他数据，原数据可能只剩这一份。} gap {此后的写入没有记录到。} other {}}',
    download: '在“备份”页面下载数据目录',
    backups: '查看备份',
  },
  memberStates: {
    serving: '服务中',
    running: '运行中，未提供服务',
    stopped: '端口已关闭',
    unknown: '无响应',
    unlisted: '未监控',
  },
  first: '建议先尝试',
  plan: '恢复类型',
  plans: {
    quorum: {
      name: '失去多数派',
      title: '重建集群',
      text: '过半的投票服务器数据丢失或无法加载时，请按以下步骤操作。所有会话都会结束，临时节点随之删除。',
    },
    standalone: {
      name: '数据损坏',
      title: '重建服务器',
      text: '单机模式下，没有其他服务器可供同步。数据丢失或无法加载时，请按以下步骤操作。所有会话都会结束，临时节点随之删除。',
    },
    member: {
      name: '单台服务器',
      title: '启动或修复单台服务器',
      text: '服务器加入集群后，以 Leader 的数据为准。每次只修复一台。如果是磁盘写满或单条记录超过 jute.maxbuffer，移走数据没有用，请释放空间或调大上限。',
    },
    time: {
      name: '时间点',
      title: '将集群恢复到某个时间点',
      text: '整棵数据树都会回退，之后的写入全部丢失。所有会话都会结束，临时节点随之删除。重新启动之前，集群不可用。',
    },
  },
  howToRun:
    '请以运行 ZooKeeper 的用户身份执行命令。zkData 是 Zoodeck 自带的工具，也能读取 Apache ZooKeeper 的文件。这些命令都不会删除数据。',
  chroot: '这里只显示 {chroot}，但恢复会影响整个集群，包括其他应用的节点。',
  bundled:
    '这些服务器由控制台运行，停止后会自动重启。请先复制命令，再通过停止、启动控制台来停止、启动服务器。',
  fields: {
    member: '故障服务器',
    at: '时间点',
    source: '数据来源',
    recorder: '记录器，截至 {time}',
    file: '其他目录或快照',
    download: '从“备份”页面下载的目录',
    undecided: '请选择数据来源',
    newestUnknown: '控制台无法判断应保留哪台服务器的数据。请选择 inspect 给出的来源，随后会显示生成命令。',
    out: '输出目录',
    outInvalid: '请输入绝对路径，只能包含字母、数字、点、连字符和下划线。路径有效后，才会显示相关命令。',
    behind: '控制台观测到过比此来源更新的写入。用此来源生成，会丢失这些写入。',
    outside: '这段记录不包含所选的时间点。请选择其他时间或来源。',
  },
  stepStates: {
    done: '已完成',
    waiting: '尚未观测到',
    unseen: '控制台无法观测此步骤',
    failed: '未恢复',
    blocked: '当前不安全',
  },
  blocked:
    '控制台无法确认其余服务器是否既有完整数据，又能不靠这台形成多数派。数据可能只剩这台服务器上的一份，请勿改动它的目录。请先按本页顶部的建议操作，或选择“失去多数派”。',
  steps: {
    backup: {
      title: '备份数据目录',
      text: '备份放在原目录旁边，可保住后续步骤会丢弃的写入。如果磁盘空间不足，请把 version-2 复制到其他磁盘。备份一次即可。',
    },
    check: {
      title: '检查数据能否加载',
      text: '此命令只读。如果目录为空或已损坏，请勿启动服务器。',
    },
    restart: {
      title: '数据能加载时，启动服务器',
      text: '如果服务恢复，就无需重建。',
    },
    order: {
      title: '一并检查所有服务器的目录',
      text: '这些命令只读。运行中的服务器，以及 zoo.cfg 中有但这里未列出的服务器，也都要检查。请把报告复制到同一目录。最后一条命令会输出哪些服务器可以启动，以及启动顺序。',
    },
    startInOrder: {
      title: '按 inspect 输出的顺序启动服务器',
      text: '请按输出的步骤操作，不要提前启动其他服务器。如果提示需要生成新目录，则一台都不要启动，按下文重建集群。如果服务器已在运行，请检查服务器之间的网络。',
    },
    compare: {
      title: '与服务中的服务器对比数据',
      text: '此命令成功才能继续。否则，请让这台服务器保持停止，不要移动目录，并按命令的提示操作。如果服务中的服务器缺少数据，请选择“失去多数派”。',
    },
    stopAll: {
      title: '停止所有服务器',
      text: 'Observer 也要停止，并全部保持停止。如果 ZooKeeper 由 systemd 或 Kubernetes 管理，请通过它们停止，否则会自动重启。控制台只能根据端口关闭来判断服务器已停止。',
    },
    inspect: {
      title: '找出最新的数据',
      text: '逐台检查还能访问的服务器的目录。如果有多台，请把报告复制到同一目录再对比。',
    },
    build: {
      title: '生成新的数据目录',
      text: '请选择上一步给出的来源；如果记录器的数据更多，则选择记录器。试运行会显示将丢失哪些内容。要等服务器以新的 epoch 提供服务，控制台才能确认此步骤已完成。',
    },
    unpack: {
      title: '解压下载的目录',
      text: '目录已经生成好，每个服务器 ID 一个。如果已经解压，请填写解压后的目录，并跳过此命令。',
    },
    copy: {
      title: '把目录复制到各服务器',
      text: '已有目录的主机可以跳过，也可以用其他方式复制。运行 ZooKeeper 的用户必须能读取复制后的目录。',
    },
    install: {
      title: '在每台服务器上换上新目录',
      text: '新目录完整且 myid 正确，此命令才会移动文件。旧数据保留在旁边，目录名为 version-2 加上时间。',
    },
    startAll: { title: '启动所有服务器', text: '每台服务器都换上新目录后，才能启动。' },
    others: {
      title: '确认其他服务器正在提供服务',
      text: '控制台观测到，其余服务器不靠这台也能形成多数派。请确认它们的数据一致，并查明损坏的内容。',
    },
    stop: {
      title: '停止这台服务器',
      text: '如果 ZooKeeper 由 systemd 或 Kubernetes 管理，请通过它们停止，否则会自动重启。',
    },
    setAside: {
      title: '数据损坏时，移走旧数据',
      text: '如果服务器只是停止了，请跳过此步骤。myid 文件不变，旧数据也会保留，目录名为 version-2 加上时间。',
    },
    start: { title: '启动这台服务器', text: '服务器会先与 Leader 同步，再提供服务。' },
    verify: {
      title: '验证所有服务器的数据一致',
      text: '如果节点受 ACL 保护，请加上 --auth 并指定有读取权限的用户。',
    },
  },
  hosts: {
    member: '在 {host}（{member}）上',
    console: '在控制台所在主机上',
    any: '在任意主机上',
    ordered: '按此顺序，在各服务器所在主机上',
  },
  command: '命令',
  setVariable: '请先设置 shell 变量 <name></name>：{meaning}。',
  variables: {
    ZOO_CFG: '这台服务器的 zoo.cfg 路径',
    DATA: '这台服务器 zoo.cfg 中的 dataDir',
    LOGS: '这台服务器 zoo.cfg 中的 dataLogDir，未配置则用 dataDir',
    ID: '这台服务器的 ID',
    IDS: 'zoo.cfg 中所有服务器的 ID，例如 1,2,3',
    MEMBERS: '各服务器的地址，例如 zk1:2181,zk2:2181',
    SOURCE: '作为数据来源的数据目录、快照或记录器目录',
    ZIP: '所下载文件的路径',
    AT: 'zxid 或带时区的时间，也可以在上方选择时间点',
  },
};
