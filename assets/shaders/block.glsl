// A corner of a box: the shared cube says which, the record how large the box is and where.
layout(location = 0) in vec4 side;
layout(location = 1) in vec4 inset;
layout(location = 2) in vec4 normal;
layout(location = 3) in vec3 at;
layout(location = 4) in vec3 size;
layout(location = 5) in float chamfer;
layout(location = 6) in vec4 turn;
layout(location = 7) in vec4 look;

vec3 corner() {
    vec3 reach = vec3(size.x * 0.5, size.y, size.z * 0.5);
    return at + turned(turn, side.xyz * (reach - inset.xyz * chamfer));
}
