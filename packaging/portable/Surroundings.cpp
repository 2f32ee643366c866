// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells the libraries of the archive where their files are; the loader preloads it. They were built to look
// at Debian's places, unless a variable names another. Real variables would reach the commands that
// `dsmsg work` runs, so this answers in place of getenv(), and the environment stays as the user made it.
#include <algorithm>
#include <clocale>
#include <cstring>
#include <ctime>
#include <string>
#include <string_view>
#include <vector>

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

constexpr std::string_view usualZones = "/usr/share/zoneinfo";

char* usersValue(std::string_view name)
{
    for (char** entry = environ; entry != nullptr && *entry != nullptr; ++entry) {
        if (std::strncmp(*entry, name.data(), name.size()) == 0 && (*entry)[name.size()] == '=')
            return *entry + name.size() + 1;
    }
    return nullptr;
}

bool isReadable(const std::string& path)
{
    return ::syscall(SYS_faccessat, AT_FDCWD, path.c_str(), R_OK) == 0;
}

/// The first of the paths that can be read, else the last.
std::string firstOf(const std::vector<std::string>& paths)
{
    return *std::find_if(paths.begin(), paths.end() - 1, isReadable);
}

/// The path of a file in libexec/dsmsg.
std::string carried(const char* file)
{
    Dl_info library{};
    ::dladdr(&usualZones, &library);
    const std::string path = library.dli_fname;
    return path.substr(0, path.rfind("/lib/") + 1) + file;
}

struct Variable
{
    std::string_view name;
    std::string value;
    /// Whether the user's value counts. It does not where it names code, which would be the host's.
    bool isDefault = true;
};

/// It is never destroyed, because threads and finalisers read variables to the end.
std::vector<Variable>& variables()
{
    static auto* const all = new std::vector<Variable>{
        {"QT_PLUGIN_PATH", carried("plugins"), false},
        {"QML_IMPORT_PATH", carried("qml"), false},
        {"QML2_IMPORT_PATH", "", false},
        {"QT_QPA_PLATFORM_PLUGIN_PATH", "", false},
        {"QT_QUICK_BACKEND", "software", false},
        {"QT_XCB_GL_INTEGRATION", "none", false},
        {"QT_WAYLAND_CLIENT_BUFFER_INTEGRATION", "none", false},
        {"SASL_PATH", carried("sasl2"), false},
        {"GIO_MODULE_DIR", carried("none"), false},
        {"GIO_EXTRA_MODULES", "", false},
        {"OPENSSL_CONF", "/dev/null"}, // the host's is for another version, and may demand a provider
        {"SSL_CERT_DIR", "/etc/ssl/certs"},
        {"SSL_CERT_FILE",
         firstOf({"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                  "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"})},
        {"FONTCONFIG_FILE", carried("fonts/fonts.conf")},
        // The display sends the keymap, but xkbcommon refuses to start without a folder.
        {"XKB_CONFIG_ROOT", firstOf({"/usr/share/X11/xkb", carried("")})},
    };
    return *all;
}

/// The host's time zones, which get its updates, or else those of the archive.
const std::string& zones()
{
    static const auto* const folder = [] {
        const char* const named = usersValue("TZDIR");
        const std::string list = firstOf(
            {std::string(named != nullptr ? named : usualZones) + "/zone.tab", carried("zoneinfo/zone.tab")});
        return new std::string(list, 0, list.rfind('/'));
    }();
    return *folder;
}

/// Calls `use` with the path, or with the one that stands for it. Qt 6.4 has no variable for time zones.
template <typename Use>
int withPath(const char* path, Use use)
{
    if (path == nullptr || std::strncmp(path, usualZones.data(), usualZones.size()) != 0)
        return use(path);
    return use((zones() + (path + usualZones.size())).c_str());
}

template <typename Function>
Function* original(const char* name)
{
    return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

/// The host's locales have the format of its own C library. The programs need only UTF-8 of a locale: Qt
/// finds the user's language by itself. The C library does not ask getenv() here, so it gets real variables
/// for a moment, before any thread runs.
[[gnu::constructor]] void loadLocaleAndZone()
{
    std::string locales = "LOCPATH=" + carried("locale");
    std::string zoneFiles = "TZDIR=" + zones();
    std::vector<char*> entries{locales.data(), zoneFiles.data()};
    char** const usual = environ;
    for (char** entry = usual; *entry != nullptr; ++entry)
        entries.push_back(*entry);
    entries.push_back(nullptr);
    environ = entries.data();
    original<decltype(::setlocale)>("setlocale")(LC_CTYPE, "C.utf8");
    ::tzset();
    environ = usual;
}

} // namespace

// They have the symbols of the C library's functions. Its headers define some of those names inline.
char* readVariable(const char* name) __asm__("getenv");
[[gnu::alias("getenv")]] char* readVariableSecurely(const char* name) __asm__("secure_getenv");
char* keepLocale(int category, const char* locale) __asm__("setlocale");
int openFile(const char* path, int flags, mode_t mode) __asm__("open64");
int checkFile(const char* path, int mode) __asm__("access");
int describeFile(int folder, const char* path, int flags, unsigned mask,
                 struct statx* facts) __asm__("statx");

char* readVariable(const char* name)
{
    char* const users = usersValue(name);
    for (Variable& variable : variables()) {
        if (variable.name == name && (users == nullptr || !variable.isDefault))
            return variable.value.empty() ? nullptr : variable.value.data();
    }
    return users;
}

char* keepLocale(int category, const char* /*locale*/)
{
    static auto* const next = original<decltype(::setlocale)>("setlocale");
    return next(category, nullptr);
}

int openFile(const char* path, int flags, mode_t mode)
{
    // NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker): a caller's null is passed on, for its EFAULT
    return withPath(path, [&](const char* real) { return ::openat64(AT_FDCWD, real, flags, mode); });
}

int checkFile(const char* path, int mode)
{
    return withPath(path, [&](const char* real) {
        return static_cast<int>(::syscall(SYS_faccessat, AT_FDCWD, real, mode));
    });
}

int describeFile(int folder, const char* path, int flags, unsigned mask, struct statx* facts)
{
    static auto* const next = original<int(int, const char*, int, unsigned, struct statx*)>("statx");
    return withPath(path, [&](const char* real) { return next(folder, real, flags, mask, facts); });
}
