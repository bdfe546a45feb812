"""Faulty client libraries. Each wraps one function of an installed library, which it loads under another name."""

import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple

from harness.mutation.faulty_builds import Executable

PRELUDE = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <unistd.h>
#include <corosync/corotypes.h>
#include <corosync/%s.h>
#define REAL(name) ((__typeof__(name) *)dlsym(dlopen("%s", RTLD_NOW), #name))
"""
FILES = {"votequorum": "libvotequorum.so.8", "quorum": "libquorum.so.5", "cpg": "libcpg.so.4", "cmap": "libcmap.so.4"}


class Defect(NamedTuple):
    """`named` is the call, callback or value that a report has to mention."""
    library: str
    named: str
    code: str

    def write(self, executable: Executable, path: str) -> None:
        """Writes the unchanged daemon to TREE/exec/corosync, and the libraries to where `make` leaves them."""
        shutil.copy(executable.path, path)
        directory = Path(path).parent.parent / "lib/.libs"
        directory.mkdir(parents=True)
        shutil.copy(installed("libcorosync_common.so.4"), directory)
        name = FILES[self.library]
        inner = name.replace("lib", "LIB", 1)
        (directory / inner).write_bytes(installed(name).read_bytes().replace(name.encode(), inner.encode()))
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", name, "-x", "c", "-", "-x", "none", f"-Wl,-soname,{name},--no-as-needed,-rpath,$ORIGIN", inner],
                       input=PRELUDE % (self.library, inner) + self.code, text=True, cwd=directory, check=True)


def installed(name: str) -> Path:
    """The path of a library."""
    return Path(subprocess.run(["gcc", f"-print-file-name={name}"], capture_output=True, text=True, check=True).stdout.strip())


DEFECTS = {
    # contexts
    "tracker-context-32": Defect("votequorum", "votequorum_trackstart", """
        cs_error_t votequorum_trackstart(uint64_t h, uint64_t context, unsigned flags)
        { return REAL(votequorum_trackstart)(h, (uint32_t)context, flags); }"""),
    "handle-context-32": Defect("votequorum", "votequorum_context_get", """
        cs_error_t votequorum_context_get(uint64_t h, void **context)
        { cs_error_t error = REAL(votequorum_context_get)(h, context); *context = (void *)((uintptr_t)*context & UINT32_MAX); return error; }"""),
    # flags
    "changes-only-is-changes": Defect("votequorum", "votequorum_trackstart", """
        cs_error_t votequorum_trackstart(uint64_t h, uint64_t context, unsigned flags)
        { return REAL(votequorum_trackstart)(h, context, flags == CS_TRACK_CHANGES_ONLY ? CS_TRACK_CHANGES : flags); }"""),
    "current-is-dropped": Defect("quorum", "quorum_trackstart", """
        cs_error_t quorum_trackstart(uint64_t h, unsigned flags) { return REAL(quorum_trackstart)(h, flags & ~CS_TRACK_CURRENT); }"""),
    "master-always-wins": Defect("votequorum", "QDEVICE_MASTER_WINS", """
        cs_error_t votequorum_qdevice_master_wins(uint64_t h, const char *name, unsigned allow)
        { return REAL(votequorum_qdevice_master_wins)(h, name, 1); }"""),
    # errors
    "trackstop-hides-error": Defect("votequorum", "votequorum_trackstop", """
        cs_error_t votequorum_trackstop(uint64_t h)
        { cs_error_t error = REAL(votequorum_trackstop)(h); return error == CS_ERR_NOT_EXIST ? CS_OK : error; }"""),
    "unknown-node-is-invalid": Defect("votequorum", "votequorum_getinfo", """
        cs_error_t votequorum_getinfo(uint64_t h, unsigned node, struct votequorum_info *info)
        { cs_error_t error = REAL(votequorum_getinfo)(h, node, info); return error == CS_ERR_NOT_EXIST ? CS_ERR_INVALID_PARAM : error; }"""),
    # lists
    "nodelist-lacks-last": Defect("votequorum", "nodelist", """
        static votequorum_nodelist_notification_fn_t notify;
        static void shorten(uint64_t h, uint64_t context, votequorum_ring_id_t ring, uint32_t count, uint32_t *nodes)
        { notify(h, context, ring, count - (count > 2), nodes); }
        cs_error_t votequorum_initialize(uint64_t *h, votequorum_callbacks_t *callbacks)
        {
            if (callbacks && callbacks->votequorum_nodelist_notify_fn && callbacks->votequorum_nodelist_notify_fn != shorten)
                notify = callbacks->votequorum_nodelist_notify_fn, callbacks->votequorum_nodelist_notify_fn = shorten;
            return REAL(votequorum_initialize)(h, callbacks);
        }"""),
    "joined-and-left-swapped": Defect("quorum", "nodelist", """
        static quorum_v1_nodelist_notification_fn_t notify;
        static void swap(uint64_t h, struct quorum_ring_id ring, uint32_t n, const uint32_t *all, uint32_t j, const uint32_t *joined, uint32_t l,
                         const uint32_t *left)
        { notify(h, ring, n, all, l, left, j, joined); }
        cs_error_t quorum_model_initialize(uint64_t *h, quorum_model_t model, quorum_model_data_t *data, uint32_t *type, void *context)
        {
            quorum_model_v1_data_t *v1 = model == QUORUM_MODEL_V1 ? (void *)data : 0;
            if (v1 && v1->nodelist_notify_fn && v1->nodelist_notify_fn != swap)
                notify = v1->nodelist_notify_fn, v1->nodelist_notify_fn = swap;
            return REAL(quorum_model_initialize)(h, model, data, type, context);
        }"""),
    "old-value-is-empty": Defect("cmap", "old value", """
        static cmap_notify_fn_t notify;
        static void forget(uint64_t h, uint64_t track, int32_t event, const char *key, struct cmap_notify_value value, struct cmap_notify_value old, void *data)
        { old.len = 0; notify(h, track, event, key, value, old, data); }
        cs_error_t cmap_track_add(uint64_t h, const char *key, int32_t events, cmap_notify_fn_t callback, void *data, uint64_t *track)
        {
            if (key && !__builtin_strcmp(key, "votesim.workload."))
                notify = callback, callback = forget;
            return REAL(cmap_track_add)(h, key, events, callback, data, track);
        }"""),
    # dispatch types
    "one-takes-all": Defect("votequorum", "votequorum_dispatch", """
        cs_error_t votequorum_dispatch(uint64_t h, cs_dispatch_flags_t type)
        {
            cs_error_t error = REAL(votequorum_dispatch)(h, type);
            return error == CS_OK && type == CS_DISPATCH_ONE ? REAL(votequorum_dispatch)(h, CS_DISPATCH_ALL) : error;
        }"""),
    "nonblocking-is-always-ok": Defect("quorum", "quorum_dispatch", """
        cs_error_t quorum_dispatch(uint64_t h, cs_dispatch_flags_t type)
        { cs_error_t error = REAL(quorum_dispatch)(h, type); return error == CS_ERR_TRY_AGAIN ? CS_OK : error; }"""),
    # handles
    "refusal-keeps-reference": Defect("votequorum", "votequorum_finalize", """
        static int is_kept;
        cs_error_t votequorum_trackstop(uint64_t h) { cs_error_t error = REAL(votequorum_trackstop)(h); is_kept |= error == CS_ERR_NOT_EXIST; return error; }
        cs_error_t votequorum_finalize(uint64_t h)
        {
            int fd, copy = is_kept && REAL(votequorum_fd_get)(h, &fd) == CS_OK ? dup(fd) : -1;
            cs_error_t error = REAL(votequorum_finalize)(h);
            return copy < 0 || dup2(copy, fd) == fd ? error : CS_ERR_LIBRARY;
        }"""),
    "null-callbacks-crash": Defect("votequorum", "initialize", """
        cs_error_t votequorum_initialize(uint64_t *h, votequorum_callbacks_t *callbacks)
        { votequorum_callbacks_t copy = *callbacks; return REAL(votequorum_initialize)(h, &copy); }"""),
}

# Only the workload calls this library.
WRONG_LOCAL_NODE = Defect("cpg", "cpg_local_get", """
    cs_error_t cpg_local_get(uint64_t h, unsigned *node) { cs_error_t error = REAL(cpg_local_get)(h, node); ++*node; return error; }""")
