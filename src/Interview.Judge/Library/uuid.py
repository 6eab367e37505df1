class UUID:
    def __init__(self, hex):
        self.hex = vm_str(hex).replace("-", "").strip("{}").lower()
        if len(self.hex) != 32 or self.hex.strip("0123456789abcdef"):
            raise ValueError("badly formed hexadecimal UUID string")

    def __str__(self): return f"{self.hex[:8]}-{self.hex[8:12]}-{self.hex[12:16]}-{self.hex[16:20]}-{self.hex[20:]}"
    def __repr__(self): return f"UUID('{self}')"
    def __int__(self): return int(self.hex, 16)
    def __hash__(self): return hash(self.hex)
    def __eq__(self, other): return isinstance(other, UUID) and self.hex == other.hex
    def __lt__(self, other): return self.hex < other.hex
    def __le__(self, other): return self.hex <= other.hex

    def __getattr__(self, name):
        return int(self) if name == "int" else getattr(UUID, name)


# Classes stand for these constants, so that states needn't carry them.
class NAMESPACE_DNS(UUID): hex = "6ba7b8109dad11d180b400c04fd430c8"
class NAMESPACE_URL(UUID): hex = "6ba7b8119dad11d180b400c04fd430c8"
class NAMESPACE_OID(UUID): hex = "6ba7b8129dad11d180b400c04fd430c8"


def _versioned(digits, version):
    """RFC 9562, sections 4.1 and 4.2."""
    value = vm_new(UUID)
    vm_put(value, "hex", digits[:12] + version + digits[13:16] + "89ab"[int(digits[16], 16) % 4] + digits[17:32])
    return value


def uuid1(): return _versioned(_unique_hex(), "1")
def uuid3(namespace, name): return _versioned(vm_digest("MD5", _from_hex(namespace.hex) + vm_encode(name)), "3")
def uuid4(): return _versioned(_unique_hex(), "4")
def uuid5(namespace, name): return _versioned(vm_digest("SHA1", _from_hex(namespace.hex) + vm_encode(name)), "5")
