import type { recovery as source } from '../en/recovery';
import type { Translation } from '../shape';

export const recovery: Translation<typeof source> = {
  note: '命令由您执行，控制台只负责观测。',
  keeper: {
    title: '本向导不适用于 ClickHouse Keeper',
    text: 'Keeper 使用自己的数据文件，zkData 无法读取。请先启动已停止的成员，不要删除任何内容。如果多数成员已永久丢失，请按 Keeper 手册中的“Recovering after losing quorum”操作。',
  },
  snapshot: {
    title: '打开的快照没有可恢复的集群',
    text: '如需用其中的数据启动集群，请打开该集群的恢复向导，并选择此文件作为数据来源。',
  },
  verdicts: {
    reading: { title: '正在读取成员', text: '集群状态将在几秒后显示。' },
    healthy: {
      title: '所有成员都在提供服务，无需恢复',
      text: '如需撤销部分节点的变更，请使用“变更”页面。如需恢复损坏的成员或整个集群，请在下方选择方案。',
    },
    memberFailing: {
      title: '集群仍在提供服务，但部分成员不正常',
      text: '请先查看故障成员的日志并重新启动它。仅在其数据损坏时才替换数据。',
    },
    unseenMember: {
      title: '集群仍在提供服务，但请先不要启动 {members}',
      text: '控制台无法确认正在服务的成员拥有全部数据。成员加入后，会丢失它们所缺少的所有写入。请先复制并比较它的目录。',
    },
    noQuorum: {
      title: '集群未达到法定人数',
      text: '通常只是成员已停止或网络不通，多数成员恢复后即可写入。启动成员之前，请先复制并检查目录。请勿删除任何内容。',
    },
    stopped: {
      title: '所有成员都拒绝连接',
      text: '它们很可能已停止。启动成员之前，请先复制并检查目录。请勿删除任何内容。',
    },
    unreachable: {
      title: '控制台无法判断集群是否正常',
      text: '成员可能仍在为其他客户端提供服务。停止或修改任何内容之前，请先在成员所在主机上检查。',
    },
    dataLost: {
      title: '集群已丢失数据',
      text: '请停止向其写入的应用。不要启动已停止的成员：它可能保存着唯一的副本，启动后会从新 Leader 同步。然后用最新的数据来源重建。',
    },
    strangers: {
      title: '这些成员不属于同一个集群',
      text: '请先更正连接字符串或成员配置。在此之前，下面的 zxid 和命令可能混有不同集群的信息。',
    },
    afterLoss: {
      title: '未恢复：数据在本次中断之前已丢失',
      text: '重新启动成员无法找回数据。请让所有成员保持停止，并保留所有旧目录。请用记录器在丢失之前的数据、此后未提供过服务的成员或快照来重建。仅在您接受数据丢失时才直接启动成员。',
    },
    empty: {
      title: '未恢复：集群启动后数据树为空',
      text: '请立即停止所有成员，并保留所有旧目录。不要启动仍有数据的成员，否则它会从空的 Leader 同步。然后用最新的数据来源重建。',
    },
    zxidBack: {
      title: '未恢复：集群启动后 zxid 变小了',
      text: '集群的数据较旧，并且会拒绝见过更新 zxid 的客户端。请停止所有成员，保留所有旧目录，并用最新的数据来源重建。',
    },
    fewerZnodes: {
      title: '集群启动后节点变少了',
      text: '如果您恢复到了某个时间点，这属于正常现象。否则说明数据已丢失：请保留所有旧目录，并寻找更新的数据来源。',
    },
    mayBeOlder: {
      title: '集群正在提供服务，但数据可能较旧',
      text: '无法确认其 Leader 拥有最新的写入。请保留所有旧目录；启动已停止的成员之前，请先复制并比较它的目录。',
    },
    olderSource: {
      title: '集群已重建，但所选来源的数据较旧',
      text: '控制台见过比该来源更新的写入。请保留所有旧目录：其他成员或记录器可能仍保存着这些写入。',
    },
    uncompared: {
      title: '成员已重新提供服务',
      text: '控制台在中断之前没有观测过此集群，因此无法判断数据是否丢失。',
    },
    resumed: {
      title: '成员已重新提供服务，控制台未发现数据丢失的迹象',
      text: 'epoch 没有像重建后那样大幅增加。如果您只是启动了成员，则无需其他操作。',
    },
    incomplete: {
      title: '集群已重建，但部分成员不正常',
      text: '请在其余成员上安装新目录，然后启动它们。',
    },
    recovered: {
      title: '已恢复：所有成员都在使用重建的数据提供服务',
      text: 'zxid 高于控制台见过的所有值，客户端会重新连接并获得新会话。构建命令的输出列出了丢失的写入。请执行最后一步，并在应用恢复正常之前保留旧目录。',
    },
  },
  outage: {
    since: '控制台于 <time></time> 发现中断。',
    end: '成员自 <time></time> 起提供服务，起始 epoch 为 {epoch}。',
    znodes: '持久节点：之前 {before, number} 个，之后 {after, number} 个。',
  },
  empty: {
    title: '切勿同时启动多个数据目录为空的成员。',
    text: '两个空成员可以选出一个没有数据的 Leader。仍有数据的成员随后会从该 Leader 同步，从而也丢失数据。',
  },
  known: {
    title: '最后已知状态',
    member: '成员',
    id: '服务器 ID',
    observer: 'server.{id}（Observer）',
    state: '当前状态',
    zxid: '最后的 zxid',
    zxidBefore: '中断前最后的 zxid',
    seen: '观测时间',
    folders: '数据目录',
    newest: '最新',
    behind: '落后',
    lost: '数据已丢失',
    lowerBound: '每个 zxid 都只是下限：此后成员可能收到了更多写入，也可能丢失了磁盘。请检查目录加以确认。',
    hidden: '您需要读取整个数据树的权限，才能查看 zxid 和记录器的数据。',
    noSpan: '记录器没有可用于重建此集群的数据。',
    span: '记录器可以恢复 <from></from> 至 <to></to> 之间的任意时间点，最新到 zxid <zxid></zxid>。{ending, select, replaced {此后集群的数据已不同，因此这可能是唯一的副本。} gap {此后的写入未被记录。} other {}}',
    download: '在“备份”页面下载数据目录',
    backups: '打开备份',
  },
  memberStates: {
    serving: '服务中',
    running: '运行中，未提供服务',
    stopped: '端口已关闭',
    unknown: '无应答',
    unlisted: '未监控',
  },
  first: '请先尝试',
  plan: '恢复类型',
  plans: {
    quorum: {
      name: '失去法定人数',
      title: '重建集群',
      text: '如果多数投票成员的数据已丢失或无法加载，请按以下步骤操作。所有会话和临时节点都会结束。',
    },
    standalone: {
      name: '数据损坏',
      title: '重建服务器',
      text: '单机服务器无法从其他成员同步。如果它的数据已丢失或无法加载，请按以下步骤操作。所有会话和临时节点都会结束。',
    },
    member: {
      name: '单个成员',
      title: '启动或修复单个成员',
      text: '成员加入后会采用 Leader 的数据。每次只修复一个成员。移走数据不适用于磁盘已满或条目超过 jute.maxbuffer 的情况：请改为释放空间或提高上限。',
    },
    time: {
      name: '时间点',
      title: '将集群恢复到某个时间点',
      text: '整个数据树都会回退，之后的写入全部丢失。所有会话和临时节点都会结束。重新启动之前，集群不可用。',
    },
  },
  howToRun:
    '请以运行 ZooKeeper 的用户执行命令。zkData 随 Zoodeck 提供，也能读取 Apache ZooKeeper 的文件。这些命令都不会删除数据。',
  chroot: '此集群只显示 {chroot}，但恢复会影响整个 ZooKeeper 集群，包括其他应用的节点。',
  bundled:
    '这些成员由控制台运行，停止后会被自动重启。请先复制命令。停止控制台即可停止成员，启动控制台即可启动成员。',
  fields: {
    member: '故障成员',
    at: '时间点',
    source: '数据来源',
    recorder: '记录器，截至 {time}',
    file: '其他目录或快照',
    download: '从“备份”页面下载的目录',
    undecided: '请选择数据来源',
    newestUnknown:
      '控制台无法判断哪个成员保存着需要保留的数据。请选择 inspect 指出的来源，随后会显示构建命令。',
    out: '输出目录',
    outInvalid:
      '请输入绝对路径，且只包含字母、数字、点、连字符和下划线。在此之前，用到该目录的命令不会显示。',
    behind: '控制台见过比该来源更新的写入。用它构建会丢失这些写入。',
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
    '控制台无法确认其他成员拥有数据，且在缺少该成员时仍达到法定人数。该成员可能保存着唯一的副本，请不要改动它的目录。请先按本页顶部的建议操作，或选择“失去法定人数”。',
  steps: {
    backup: {
      title: '复制数据目录',
      text: '副本保存在原目录旁边，可以保住后续步骤会丢弃的写入。如果磁盘空间不足，请把 version-2 复制到其他磁盘。复制一次即可。',
    },
    check: {
      title: '检查数据能否加载',
      text: '此命令只读取数据。如果目录为空或已损坏，请不要启动服务器。',
    },
    restart: {
      title: '如果数据可以加载，启动服务器',
      text: '如果它恢复服务，则无需重建。',
    },
    order: {
      title: '一并检查所有成员的目录',
      text: '这些命令只读取数据。请包括仍在运行的成员，以及 zoo.cfg 中未在此列出的服务器。请把报告复制到同一个目录。最后一条命令会输出可以启动哪些成员及其顺序。',
    },
    startInOrder: {
      title: '按 inspect 输出的顺序启动成员',
      text: '请按它的步骤操作，不要提前启动其他成员。如果它要求改为构建新目录，请不要启动任何成员，并按下文重建集群。如果成员已在运行，请检查它们之间的网络。',
    },
    compare: {
      title: '将它的数据与正在服务的成员比较',
      text: '仅在此命令成功时继续。否则请让该成员保持停止，不要移动它的目录，并按该命令的建议操作。如果正在服务的成员缺少数据，请选择“失去法定人数”。',
    },
    stopAll: {
      title: '停止所有成员',
      text: '包括 Observer，并让它们保持停止。如果 ZooKeeper 由 systemd 或 Kubernetes 运行，请改在那里停止，否则它会被重启。控制台只能通过端口关闭来判断成员已停止。',
    },
    inspect: {
      title: '找出最新的数据',
      text: '检查每个仍可访问的成员的目录。如有多个成员，请把报告复制到同一个目录中进行比较。',
    },
    build: {
      title: '构建新的数据目录',
      text: '请选择上一步指出的来源；如果记录器的数据更新，则选择记录器。试运行会显示将丢失的内容。要等成员以新的 epoch 提供服务后，控制台才能确认已构建。',
    },
    unpack: {
      title: '解压下载的目录',
      text: '这些目录已构建完成，每个服务器 ID 对应一个。如果您已解压，请填写解压到的目录，并跳过此命令。',
    },
    copy: {
      title: '把目录复制到各成员',
      text: '已有该目录的主机可以跳过，也可以使用其他方式复制。运行 ZooKeeper 的用户必须能读取这些副本。',
    },
    install: {
      title: '在每个成员上安装新目录',
      text: '在新目录复制完整且 myid 正确之前，此命令不会移动任何内容。旧数据保留在旁边，目录名为 version-2 加上时间。',
    },
    startAll: { title: '启动所有成员', text: '请在每个成员都装好新目录之后再启动。' },
    others: {
      title: '确认其他成员正在提供服务',
      text: '控制台观测到，缺少该成员时仍达到法定人数。请确认其他成员的数据一致，并查明损坏的内容。',
    },
    stop: {
      title: '停止该成员',
      text: '如果 ZooKeeper 由 systemd 或 Kubernetes 运行，请改在那里停止，否则它会被重启。',
    },
    setAside: {
      title: '如果数据已损坏，移走它的数据',
      text: '如果该成员只是停止了，请跳过此步骤。myid 文件保持不变，旧数据会保留，目录名为 version-2 加上时间。',
    },
    start: { title: '启动该成员', text: '它会与 Leader 同步，然后开始提供服务。' },
    verify: {
      title: '验证所有成员的数据一致',
      text: '如果节点受 ACL 保护，请加上 --auth 并指定有读取权限的用户。',
    },
  },
  hosts: {
    member: '在 {host} 上（{member}）',
    console: '在控制台所在主机上',
    any: '在您选择的主机上',
    ordered: '按该顺序在各成员的主机上',
  },
  command: '命令',
  setVariable: '请先设置 shell 变量 <name></name>：{meaning}。',
  variables: {
    ZOO_CFG: '该成员的 zoo.cfg 路径',
    DATA: '该成员 zoo.cfg 中的 dataDir',
    LOGS: '该成员 zoo.cfg 中的 dataLogDir，未配置时使用 dataDir',
    ID: '该成员的服务器 ID',
    IDS: 'zoo.cfg 中所有服务器的 ID，例如 1,2,3',
    MEMBERS: '各成员的地址，例如 zk1:2181,zk2:2181',
    SOURCE: '用于构建的数据目录、快照或记录器目录',
    ZIP: '所下载文件的路径',
    AT: 'zxid 或带时区的时间，也可以在上方选择时间点',
  },
};
