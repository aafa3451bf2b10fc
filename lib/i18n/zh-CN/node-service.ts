import type { service as source } from '../en/node-service';
import type { Translation } from '../shape';

export const service: Translation<typeof source> = {
  label: '消费者有无可用的提供者',
  titles: {
    none: '这里没有注册提供者',
    noneFor: '<key></key> 没有可用的提供者',
    unserved: '{total, plural, =1 {唯一的消费者} other {# 个消费者中有 {count, number} 个}}没有可用的提供者',
    matches: '有 {count, number} 个提供者匹配 <key></key>',
    provided: '{count, plural, =1 {由应用} other {由 # 个应用}} {names} 提供',
    unknown: '从 ZooKeeper 无法判断每个消费者是否都有提供者',
    unknownFor: '从 ZooKeeper 无法判断 <key></key> 有无提供者',
    unread: '控制台无法判断有无提供者',
    unusable: '没有可用的提供者',
  },
  served: '{count, number} 个消费者均有匹配的提供者。',
  noConsumers: '没有注册消费者。',
  consumers: '已注册 {count, number} 个消费者。',
  asks: '{count, plural, =0 {消费者} other {# 个消费者}}需要{field, select, version {版本} group {分组} protocol {协议} other {分类（classifier）}} <values></values>，',
  asksUnset:
    '{count, plural, =0 {消费者} other {# 个消费者}}未设置{field, select, version {版本} group {分组} protocol {协议} other {分类（classifier）}}，',
  also: '{count, plural, =0 {它} =1 {它} other {它们}}还需要{field, select, version {版本} group {分组} protocol {协议} other {分类（classifier）}} <values></values>，',
  alsoUnset:
    '{count, plural, =0 {它} =1 {它} other {它们}}未设置{field, select, version {版本} group {分组} protocol {协议} other {分类（classifier）}}，',
  offered:
    '而{hasOthers, select, true {最接近的} other {}}提供者的{field, select, version {版本} group {分组} protocol {协议} other {分类（classifier）}}是 <values></values>。',
  offeredUnset:
    '而{hasOthers, select, true {最接近的} other {}}提供者未设置{field, select, version {版本} group {分组} protocol {协议} other {分类（classifier）}}。',
  unset: '未设置',
  reasons: {
    none: '{count, plural, =0 {消费者} other {# 个消费者}}找不到提供者。',
    disabled: '{count, plural, =0 {消费者} other {# 个消费者}}能匹配的提供者已全部禁用。',
    route: '{count, plural, =0 {消费者} other {# 个消费者}}的调用被路由规则 <rule></rule> 拦截。',
    level:
      '{count, plural, =0 {消费者} other {# 个消费者}}使用 Dubbo 2，发现不了 {names} 的应用级实例。请在提供者上设置 <code>register-mode=all</code>。',
    notStored:
      '{count, plural, =0 {消费者} other {# 个消费者}}能否调通，取决于 {names} 的实例，但 ZooKeeper 中没有这些实例的版本和分组。',
    otherFolder:
      '{count, plural, =0 {消费者} other {# 个消费者}}可能发现不了 {names} 的实例。未设置 <code>rootPath</code> 时，Dubbo 3.2 及以上在注册中心分组下查找实例，更早的版本在 <code>/services</code> 下查找。',
    mayReject: 'Dubbo 会选中这些提供者，但调用可能被拒绝。',
    mapping: '应用 {names} 正在运行，但没有接口映射指向它。提供者启动时会写入映射。',
    providedBy: '{count, plural, =0 {消费者} other {# 个消费者}}不会查找应用 {names}。',
    otherRegistry:
      '{count, plural, =0 {消费者} other {# 个消费者}}同时订阅了另一个注册中心，调用可能由那里的提供者处理。',
    overridden: '匹配的提供者注册时已禁用，但可能已被规则启用。',
    revision: '{names} 的实例缺少 revision，消费者会忽略。',
    notExported: '应用 {names} 正在运行，但其元数据中没有此接口。',
  },
  ignoresDefaults:
    'Dubbo 2.7.6 至 2.7.8 会忽略提供者的 <code>default.version</code> 和 <code>default.group</code>。',
  providedBy: '引用配置通过 <code>provided-by</code> 限定了 <values></values>。',
  unread: {
    role: '您的角色无权查看此接口的部分节点，例如应用级注册的实例。',
    mask: '脱敏规则隐藏了查找实例所需的节点。',
    acl: 'ACL 不允许控制台读取此接口的部分节点。',
    limit: '已达到控制台的读取上限，未读取此接口的全部节点。',
    chroot: '应用级注册的实例在集群的 chroot 之外。',
    damaged: '部分子节点不是 Dubbo 的格式。',
  },
  unknownName: '此注册中心没有这个接口的任何信息。请检查接口名和消费者的注册中心地址。',
  noInstance: '接口映射指向 {names}，但没有实例注册。',
  left: '最后一个提供者 <address></address> 于 <time></time> 下线。',
  matchingLeft: '最后一个匹配的提供者 <address></address> 于 <time></time> 下线。',
  leftBefore:
    '最后一个{isAny, select, true {} other {匹配的}}提供者 <address></address> 于 <since></since> 至 <time></time> 之间下线。',
  elsewhere: {
    matching: '注册中心 <root></root> 有匹配的提供者，但消费者只能发现同一注册中心分组内的提供者。',
    other: '注册中心 <root></root> 有 {count, number} 个提供者。',
    unmatched: '注册中心 <root></root> 有 {count, number} 个提供者，但均不匹配。',
    lacking: '注册中心 <root></root> 没有匹配的提供者，使用该注册中心的消费者会调用失败。',
  },
  ownGroup: '消费者的注册中心分组必须是 <values></values>。',
  unseen: {
    versions: 'ZooKeeper 不保存这些实例提供的版本和分组。',
    level: 'Dubbo 2 的消费者，以及设置了 <code>FORCE_INTERFACE</code> 的消费者，发现不了仅应用级注册的实例。',
    step: '设置了 <code>FORCE_INTERFACE</code> 的消费者发现不了仅应用级注册的实例。',
    others:
      '从 ZooKeeper 看不出消费者能否连通这些地址、是否使用本集群、有无对应协议的依赖，也看不到其标签、本地设置的 <code>FORCE_APPLICATION</code> 和存放在别处的规则。',
  },
  rules: '{count, number} 条规则可能生效：',
  more: '另有 {count, number} 条',
  moreCauses: '其余消费者另有原因。',
  noneAtAll: '这里没有注册任何版本或分组的提供者。',
  noZnode: '此节点不存在。Dubbo 只在接口级注册时创建它。',
  published: '很可能是版本或分组不一致：这些实例只上报过 <values></values> 的服务定义。',
  mayBeDisabled: '这些提供者可能已被规则禁用。',
  tagged: '所有提供者都带有标签，不带标签的调用会跳过它们。',
  showUnserved: '查看没有提供者的 {count, number} 个已注册消费者',
  outdated: '此结论可能已过时。',
};
