import type { changeRow as source } from '../en/change-row';
import type { Translation } from '../shape';

export const changeRow: Translation<typeof source> = {
  open: '{action}：{subject}',
  expand: '展开每项变更',
  collapse: '收起',
  more: '另有 {count, number} 处',
  kinds: {
    create: '创建',
    createPath: '创建路径',
    set: '修改值',
    change: '修改',
    acl: '修改 ACL',
    aclTree: '修改子树 ACL',
    delete: '删除',
    deleteTree: '删除子树',
    deleteChildren: '删除子 znode',
    children: '子 znode 变化',
    quota: '修改配额',
    reconfig: '变更成员',
    command: '重置统计',
    restart: '重启成员',
    copyTree: '复制子树',
    moveTree: '移动子树',
    import: '导入',
    restoreBackup: '恢复备份',
    restoreTime: '恢复到时间点',
    restore: '撤销任务',
    undoChanges: '撤销变更',
    bringOver: '同步',
    gap: '未记录',
  },
};
